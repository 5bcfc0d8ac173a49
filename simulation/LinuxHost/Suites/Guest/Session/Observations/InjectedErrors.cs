// Frameworks report a failure as text, so the exception itself is found by its type and message.

using SimGraph.Hosting.Suites.Model;
using SimGraph.Posix.Causes;
using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>Recognizes a test that fails only because the error of an injected fault has reached it.</summary>
internal static class InjectedErrors
{
    private static readonly string[] ServerErrors = ["InternalServerError", "BadGateway", "ServiceUnavailable", "GatewayTimeout"];

    public static TestRunResult Judge(TestRunResult result, ExceptionCauses causes) =>
        result.Verdict is TestVerdict.Failed or TestVerdict.UnobservedException && CauseOf(result, causes) is { } cause
            ? result with { Verdict = TestVerdict.Excused, Message = $"{result.Message}\nCaused by {cause}." } : result;

    private static FaultMark? CauseOf(TestRunResult result, ExceptionCauses causes)
    {
        // The frames contain the name of the test, which may be that of a status.
        string message = result.Message.Split("\n   at ")[0];
        Exception[] quoted = [.. causes.Origins.Select(static origin => origin.Exception).Where(error => Quotes(error.Message))];
        Exception[] errors = Array.FindAll(quoted, static error => !Assertions.IsFailure(error));
        if ((Array.FindLast(errors, error => error.GetType().FullName == result.ExceptionType) ?? errors.LastOrDefault()) is { } failure)
        {
            return causes.Of(failure);
        }

        // Any other assertion is about the state that the program has reached, which is what the faults are meant to test.
        return quoted is [.., var assertion] && Array.Exists(ServerErrors, Quotes)
            ? causes.Of(assertion) ?? causes.Origins.Where(origin => origin.Exception == assertion)
                .Select(static origin => origin.Answer ?? origin.Error ?? origin.Delay).Last()
            : null;

        bool Quotes(string text) => text.Trim().Split('\n')[0].Trim() is [_, ..] line && message.Contains(line, StringComparison.Ordinal);
    }
}
