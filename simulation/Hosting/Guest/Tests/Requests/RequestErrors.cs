using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Guest.Runtime.Verdicts.Causes;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Guest.Tests.Requests;

/// <summary>
/// Finds the exception that has failed a request. Applications turn exceptions into answers in many ways, so it takes the last one of the
/// request that has passed the user's code.
/// </summary>
internal sealed class RequestErrors
{
    private const int KeptMax = 256;

    private readonly HostedProcess _process;
    private readonly List<(Exception Exception, int Owner)> _thrown = [];

    public RequestErrors(HostedProcess process, AsyncLocal<int> owner)
    {
        _process = process;
        process.Observer!.Called += (call, subject) =>
        {
            if (call is ThreadCall.CreateException or ThreadCall.Rethrow)
            {
                Add((Exception)subject!, owner.Value);
            }
        };
    }

    public void Clear() => _thrown.Clear();

    public RequestError? Of(int owner) => Last(one => one.Owner == owner && MethodsIn(one.Exception).Any(_process.OwnCode.Contains));

    /// <summary>The exception that has ended a background service.</summary>
    public RequestError? OfHost() =>
        Last(static one => EscapedException.OfRethrown(one.Exception)?.Check == HostedChecks.BackgroundException);

    /// <summary>The latest exception that has passed one of the first methods, and has reached one of the second.</summary>
    public RequestError? Between(MethodBase[] inner, MethodBase[] outer) =>
        Last(one => MethodsIn(one.Exception).SkipWhile(method => !inner.Contains(method)).Any(method => outer.Contains(method)));

    private static IEnumerable<MethodBase> MethodsIn(Exception exception) =>
        new StackTrace(exception).GetFrames().Select(static frame => frame.GetMethod()).OfType<MethodBase>();

    private RequestError Describe(Exception exception)
    {
        TestFailure failure = TestFailureText.Of(exception, omitsPackages: true);
        string[] types = [.. ProgrammingErrors.Flatten(exception).Select(static one => one.GetType().ToString())];
        return new RequestError(types, failure.Signature, failure.Message)
        {
            Frames = failure.Frames,
            IsUnrelated = ProgrammingErrors.IsMisuse(exception.GetBaseException()),
            IsInvalidUse = exception.GetBaseException() is InvalidOperationException cause && !_process.OwnCode.Contains(cause.TargetSite),
        };
    }

    private void Add(Exception exception, int owner)
    {
        _thrown.RemoveAll(known => known.Exception == exception);
        if (_thrown.Count == KeptMax)
        {
            _thrown.RemoveAt(0);
        }

        _thrown.Add((exception, owner));
    }

    private RequestError? Last(Predicate<(Exception Exception, int Owner)> matches) =>
        Caller.Unsimulated(() => _thrown.FindLast(matches).Exception is { } exception ? Describe(exception) : null);
}
