using System.Reflection;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Hosting.Suites.Guest.Hosts;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Routes;

namespace SimGraph.Hosting.Suites.Guest.Faults;

// Many services insert their initial rows when they start, and a deployment starts several at once. The first start of a test runs as it
// is, because it may also create the schema. The rows are marked where its seeding begins, and restored after it. From that state, a
// start is a request like any other: its copies are further hosts of the same factory.
/// <summary>Treats the start of a host as a request, if the application inserts rows during it.</summary>
/// <param name="process">The process.</param>
/// <param name="target">The request of the run, which may be a start; null if the run only observes.</param>
internal sealed class HostStarts(ObservedProcess process, HeldRequest? target)
{
    private HostLife? _marked;
    private bool _hasTestWritten;

    public bool OnCall(ThreadCall call, object? subject)
    {
        ApplicationHost? started = process.Hosts.OfCaller;
        process.Hosts.OnCall(call, subject);
        if (call == ThreadCall.BeginHost && process.Calls.DefaultOwner == 0)
        {
            process.Calls.Host.Value!.StartOwner = process.Requests.NewOwner();
            _hasTestWritten = false;
            process.Calls.Sending += OnSending;
        }
        else if (call == ThreadCall.EndHost && started is { Life.StartOwner: not 0 and var owner })
        {
            started.Life.StartOwner = 0;
            process.Calls.Sending -= OnSending;
            End(started, owner);
        }

        return true;
    }

    private void OnSending(ObservedCall call)
    {
        if (process.Calls.Host.Value is not { StartOwner: not 0 } host)
        {
            return;
        }

        if (target?.Plan is { IsStart: true, State.Call: { } first } && _marked is null && CallMatching.AreSame(call.Name, first))
        {
            _marked = host;
            process.Rows.Mark();
        }

        // What a fixture writes during the start would be repeated by each further host, as it never is in production.
        if (target is null && call.Writes && !_hasTestWritten)
        {
            IReadOnlyList<MethodBase> stack = process.Calls.Origins.MethodsOfCaller();
            _hasTestWritten = Caller.Unsimulated(() => stack.Any(method => !process.Code.IsOfApplication(method.DeclaringType!)));
        }
    }

    private void End(ApplicationHost host, int owner)
    {
        if (host.Life == _marked)
        {
            new Thread(() => Try(host), ObservedProcess.StackBytes) { Name = "trials", IsBackground = true }.UnsafeStart();
            process.Hosted.WaitUntil(static () => false, "the trials of its start");
        }

        ObservedCall[] calls = Array.FindAll(process.Calls.Calls, call => call.Owner == owner);
        if (target is null && !_hasTestWritten && Caller.Unsimulated(() => Seeding.FirstWriteOf(calls)) is not null)
        {
            var start = new ObservedRequest(0, Route.Start) { Test = process.Session.Current!.Name, Status = RequestOutcome.Returned };
            process.Requests.List(owner, start);
        }
    }

    // The thread ends with the process.
    private void Try(ApplicationHost first)
    {
        process.Calls.Owner.Value = CallWatch.Unobserved;
        RequestCopies? copies = null;
        copies = new RequestCopies(process, target!, (_, _, enter, _) =>
            AnswerAsync(copies!.Hosts.AddPeerAsync(enter)), first.Parts?.Stopping ?? default);
        if (process.Rows.Restore())
        {
            target!.Execute(copies);
        }

        process.Session.Abandon();
    }

    private static Task<WebAnswer> AnswerAsync(Task start) => start.ContinueWith(
        static ended => ended.Exception?.GetBaseException() is { } failure
            ? HandlerCall.AnswerOf(RequestOutcome.Threw, failure.GetType().Name)
            : HandlerCall.AnswerOf(RequestOutcome.Returned, HandlerCall.Nothing),
        CancellationToken.None,
        TaskContinuationOptions.ExecuteSynchronously,
        TaskScheduler.Default);
}
