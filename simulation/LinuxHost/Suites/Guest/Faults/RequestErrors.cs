using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Rules.Exceptions;
using SimGraph.Rules.Outcomes;
using SimGraph.Simulation.Kernel.Exceptions;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>
/// Finds the exception that has failed a request. Applications turn exceptions into answers in many ways, so it takes the last one of the
/// request that has passed the user's code. It also finds those after the answer, which no client sees.
/// </summary>
internal sealed class RequestErrors
{
    private const int KeptMax = 256;

    private readonly HostedProcess _process;
    private readonly ApplicationCode _code;
    private readonly List<Thrown> _thrown = [];
    private readonly List<Func<bool>> _answers = [];
    private (Type Type, MethodBase? Method)[] _ofIdleHost = [];

    public RequestErrors(HostedProcess process, AsyncLocal<int> owner, ApplicationCode code)
    {
        (_process, _code) = (process, code);
        TestSession.Of(process).Observer.Called += (call, subject) =>
        {
            if (call is ThreadCall.CreateException or ThreadCall.Rethrow)
            {
                Add((Exception)subject!, owner.Value);
            }
        };
    }

    /// <summary>Whether requests have been sent since <see cref="Clear"/>, and all have their answers.</summary>
    public bool IsAfterAnswer => _answers is not [] && _answers.TrueForAll(static isAnswered => isAnswered());

    public void Clear()
    {
        _thrown.Clear();
        _answers.Clear();
    }

    /// <summary>Returns when the first call after a moment has timed out or was cancelled; null if none has.</summary>
    public TimeSpan? FindTimeout(TimeSpan after) => Caller.Unsimulated(() => _thrown.Where(one => one.At > after)
        .FirstOrDefault(static one => one.Exception is TimeoutException || IsCancelledCall(one.Exception))?.At);

    public void AddRequest(Func<bool> isAnswered) => _answers.Add(isAnswered);

    /// <summary>Call while the host is idle. What it has thrown several times since <see cref="Clear"/> is caused by no request.</summary>
    public void IgnoreRepeated() => _ofIdleHost = _thrown is [] ? [] : Caller.Unsimulated(() =>
        _thrown.CountBy(one => KindOf(one.Exception)).Where(static kind => kind.Value > 1).Select(static kind => kind.Key).ToArray());

    /// <summary>See <see cref="RequestOutcome.LateErrors"/>. Libraries throw and catch such exceptions among themselves too.</summary>
    public RequestError[] AfterAnswer() => !_thrown.Exists(static one => one.IsLate) ? [] : Caller.Unsimulated<RequestError[]>(() =>
    [
        .. _thrown.Where(static one => one.IsLate).Select(static one => one.Exception)
            .Where(exception => IsInvalidUse(exception) || exception is ObjectDisposedException or NullReferenceException)
            .DistinctBy(KindOf)
            .Where(exception => KindOf(exception) is { Method: not null } kind && !_ofIdleHost.Contains(kind))
            .Select(Describe),
    ]);

    public RequestError? Of(int owner) => Last(one => one.Owner == owner && MethodsIn(one.Exception).Any(_process.OwnCode.Contains));

    /// <summary>The exception that has ended a background service.</summary>
    public RequestError? OfHost() =>
        Last(static one => EscapedException.OfRethrown(one.Exception)?.Check == HostedChecks.BackgroundException);

    /// <summary>The latest exception that has passed one of the first methods, and has reached one of the second.</summary>
    public RequestError? Between(MethodBase[] inner, MethodBase[] outer) =>
        Last(one => MethodsIn(one.Exception).SkipWhile(method => !inner.Contains(method)).Any(method => outer.Contains(method)));

    private static IEnumerable<MethodBase> MethodsIn(Exception exception) =>
        new StackTrace(exception).GetFrames().Select(static frame => frame.GetMethod()).OfType<MethodBase>();

    // A loop that renews a lease ends with the cancellation of its delay, which is no timeout.
    private static bool IsCancelledCall(Exception exception) => exception is OperationCanceledException
        && (exception.InnerException is not null || MethodsIn(exception).Any(static one => one.Module.ScopeName == "System.Net.Http.dll"));

    private static bool IsCaughtByType(Exception exception) =>
        MethodsIn(exception).LastOrDefault() is { } last && CatchClauses.NameTypeOf(exception, last);

    private static bool IsOfSignal(Exception exception) => MethodsIn(exception)
        .TakeWhile(static method => method.Module == typeof(object).Module)
        .Any(static method => method.DeclaringType?.Namespace == typeof(Timer).Namespace);

    /// <summary>Returns its type, and the innermost method of the application that it has reached.</summary>
    private (Type Type, MethodBase? Method) KindOf(Exception exception) => (
        exception.GetType(),
        MethodsIn(exception).FirstOrDefault(method => method.DeclaringType is { } type && _code.IsOfApplication(type)));

    private bool IsInvalidUse(Exception cause) => cause is InvalidOperationException && !_process.OwnCode.Contains(cause.TargetSite);

    private RequestError Describe(Exception exception)
    {
        TestFailure failure = TestFailureText.Of(exception, omitsPackages: true);
        string[] types = [.. Misuse.Flatten(exception).Select(static one => one.GetType().ToString())];
        return new RequestError(types, failure.Signature, failure.Message)
        {
            Frames = failure.Frames,
            IsUnrelated = Misuse.IsUnrelated(exception, _thrown.Select(static one => one.Exception)),
            IsInvalidUse = IsInvalidUse(exception.GetBaseException()),
            IsOfDisposedObject = exception is ObjectDisposedException,
            IsOfSignal = IsOfSignal(exception),
            IsCaughtByType = IsCaughtByType(exception),
        };
    }

    private void Add(Exception exception, int owner)
    {
        _thrown.RemoveAll(known => known.Exception == exception);
        if (_thrown.Count == KeptMax)
        {
            _thrown.RemoveAt(0);
        }

        _thrown.Add(new(exception, owner, IsAfterAnswer, _process.Machine.World.Now));
    }

    private RequestError? Last(Predicate<Thrown> matches) =>
        Caller.Unsimulated(() => _thrown.FindLast(matches) is { } last ? Describe(last.Exception) : null);

    private sealed record Thrown(Exception Exception, int Owner, bool IsLate, TimeSpan At);
}
