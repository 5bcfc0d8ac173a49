// The calls arrive on the threads of the program, so they only remember exceptions. The stacks are read after the run.

using System.Diagnostics;
using System.Reflection;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>
/// Adds the server's exception to a test that has failed on status 500. The test itself says only "Expected: OK, Actual:
/// InternalServerError".
/// </summary>
/// <remarks>
/// The stack of an exception ends at the method that has caught it, which shows whether it has become an answer. Subscribing to the
/// events of ASP.NET Core would tell that too, but makes it trace each request, and so changes the run.
/// </remarks>
internal sealed partial class ServerExceptions(TestSession session, OwnCode own)
{
    private const int KeptMax = 256;
    private const int FramesMax = 3;

    private readonly List<Exception> _thrown = [];

    [GeneratedRegex(@"\b50[0234]\b|Internal ?Server ?Error|Bad ?Gateway|Service ?Unavailable|Gateway ?Timeout")]
    private static partial Regex ServerError { get; }

    public void OnTestBegan()
    {
        if (!session.HasFailed)
        {
            _thrown.Clear();
        }
    }

    public void OnThrown(Exception exception)
    {
        if (session.HasFailed || (_thrown is [.., var latest] && latest == exception))
        {
            return;
        }

        if (_thrown.Count == KeptMax)
        {
            _thrown.RemoveRange(0, KeptMax / 2);
        }

        _thrown.Add(exception);
    }

    public TestRunResult Explain(TestRunResult result)
    {
        if (result.Verdict != TestVerdict.Failed)
        {
            return result;
        }

        bool quotesStatus = ServerError.IsMatch(result.Message.Split("\n   at ")[0]);
        if (_thrown.FindLast(exception => MayBeAnswer(exception, quotesStatus)) is not { } cause)
        {
            return result;
        }

        string[] lines = TestFailureText.Of(cause, omitsPackages: true).Message.Split('\n');
        string text = string.Join(' ', lines.TakeWhile(static line => !TestFailureText.IsFrame(line)).Select(static line => line.Trim()));
        IEnumerable<string> frames = lines.Where(TestFailureText.IsFrame).Take(FramesMax);
        return result with { Explanation = [.. result.Explanation, $"The server has thrown {text}", .. frames] };
    }

    // The fields of a state machine are the parameters of its async method.
    private static bool ReceivesContext(MethodBase method)
    {
        IEnumerable<Type> inputs = method.Name == "MoveNext"
            ? method.DeclaringType!.GetFields().Select(static field => field.FieldType)
            : method.GetParameters().Select(static parameter => parameter.ParameterType);
        return inputs.Any(static type => type.Name == "HttpContext");
    }

    private static bool IsOfFramework(MethodBase method) =>
        method.DeclaringType?.Namespace?.StartsWith("Microsoft.AspNetCore.", StringComparison.Ordinal) == true;

    private bool MayBeAnswer(Exception exception, bool quotesStatus)
    {
        MethodBase[] methods = [.. new StackTrace(exception).GetFrames().Select(static frame => frame.GetMethod()).OfType<MethodBase>()];
        if (methods is not [.., var catcher])
        {
            return false;
        }

        // A test that cancels its request, or stops its host, causes these.
        if (exception is OperationCanceledException && !quotesStatus)
        {
            return false;
        }

        // A middleware of the user, or a handler with a catch block of its own. Such a handler may also have answered with success.
        if (own.Contains(catcher))
        {
            bool hasCrossedPipeline = methods.SkipWhile(method => !own.Contains(method)).Any(IsOfFramework);
            bool isMiddleware = ReceivesContext(catcher) && (quotesStatus || hasCrossedPipeline);
            return isMiddleware || (quotesStatus && catcher.Module.Assembly != session.Assembly);
        }

        // The developer page, UseExceptionHandler, a filter of MVC, or the middleware of a package. The exception need not pass any code
        // of the user, as if a service is not registered.
        bool isOfPipeline = IsOfFramework(catcher) || ReceivesContext(catcher);
        return isOfPipeline && (quotesStatus || Array.Exists(methods, own.Contains));
    }
}
