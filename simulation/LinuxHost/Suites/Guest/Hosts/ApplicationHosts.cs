// A trial does not record which object owns each task, because that would slow every trial. So the work of a stopped host may go on
// reading until its first action, and the work of Main and of static classes gets a doubt.

using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Stops;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Hosting.Suites.Guest.Hosts;

/// <summary>Knows the host of all work, and keeps the code of an ended host from running.</summary>
/// <param name="calls">The calls of the process.</param>
/// <param name="isOfApplication">Is called unsimulated.</param>
internal sealed class ApplicationHosts(CallWatch calls, Func<Type, bool> isOfApplication)
{
    // The default of HostOptions.ShutdownTimeout.
    private static readonly TimeSpan DrainLimit = TimeSpan.FromSeconds(30);

    // Work that the stop has cancelled has unwound by then.
    private static readonly TimeSpan Unwinding = TimeSpan.FromMilliseconds(100);

    private readonly List<ApplicationHost> _hosts = [];

    // Has a value in work that has woken after the graceful stop of its host, and has not acted yet.
    private readonly AsyncLocal<StopEvidence?> _woken = new();

    public ApplicationHost? OfCaller => _hosts.FindLast(host => host.Life == calls.Host.Value);

    private TimeSpan Now => calls.Process.Machine.World.Now;

    public void Watch()
    {
        TestSession.Of(calls.Process).Observer.StartingApplication = thread => OfCaller?.Main ??= thread;
        calls.Process.WritingFile += NoteAction;
    }

    public ApplicationHost? Find(CancellationToken stopping) => _hosts.FindLast(host => host.Parts?.Stopping == stopping);

    public ApplicationHost Add(bool isReplica = false)
    {
        _hosts.RemoveAll(static host => host is { Parts.Stopping.IsCancellationRequested: true, Draining: null, Life.Ended: null });
        _hosts.Add(new ApplicationHost(new HostLife { IsReplica = isReplica }));
        return _hosts[^1];
    }

    public void OnPipeline(WebHostParts parts) => (OfCaller ?? Add()).Parts = parts;

    /// <summary>Returns the actions that restore the sessions which the hosts now have in memory.</summary>
    public Action[] SaveSessions() => [.. _hosts.Select(static host => host.Parts?.SaveSessions()).OfType<Action>()];

    public bool OnCall(ThreadCall call, object? subject)
    {
        switch (call)
        {
            case ThreadCall.BeginHost:
                ApplicationHost host = OfCaller is { Factory: null, Parts: null } announced ? announced : Add();
                (host.Factory, calls.Host.Value) = (subject, host.Life);
                break;
            case ThreadCall.EndHost:
                calls.Host.Value = null;
                break;

            // Unlike Kestrel, TestServer does not wait for its requests.
            case ThreadCall.StopServer when OfCaller?.Draining is { IsCompleted: false } request:
                Caller.Threads.Suspend(DrainLimit, () => request.IsCompleted);
                break;
        }

        return true;
    }

    /// <summary>From now on, its work halts when it reaches the user's code, a failed await or a call.</summary>
    public void End(ApplicationHost host)
    {
        host.Life.Ended ??= Now;
        host.Life.Halting = NoteAction;
        TestSession.Of(calls.Process).Observer.Gate = Halt;
    }

    // Libraries share threads and locks between hosts, so their own code may continue.
    private void Halt(ThreadCall call)
    {
        if (calls.Host.Value is not { Ended: { } end } life)
        {
            return;
        }

        bool acts = call is ThreadCall.ChangeState or ThreadCall.CallBack
            || (call == ThreadCall.WriteCollection && _woken.Value is not null);
        bool unwinds = call is ThreadCall.CleanUp or ThreadCall.Rethrow;
        bool reads = call is ThreadCall.Switch or ThreadCall.PassText;
        bool isWatched = Now - end > Unwinding && OfCaller is { Draining: not null, Survivor: null };
        if (unwinds)
        {
            _woken.Value = null;
        }
        else if (isWatched && (acts || reads))
        {
            _woken.Value ??= Caller.Unsimulated(DescribeCaller);
        }
        else if (call == ThreadCall.ChangeTimer)
        {
            NoteAction();
        }

        // Work that has woken may only check a flag and end. So it runs on until its next step shows that.
        bool mayRead = isWatched && _woken.Value is not null;
        if (acts || unwinds || (reads && !mayRead))
        {
            life.Continue();
        }
    }

    private void NoteAction() => OfCaller?.Survivor ??= _woken.Value;

    // A library may call back into the application from a timer of its own, as a logger does. That is not the application's work.
    private StopEvidence? DescribeCaller()
    {
        MethodBase[] stack = [.. BlockedThreads.MethodsIn(new StackTrace()).Where(static method => method.DeclaringType is not null)];
        MethodBase? outermost = stack.TakeWhile(static method => method.DeclaringType != typeof(ExecutionContext))
            .LastOrDefault(static method => !method.Module.ScopeName.StartsWith("System.", StringComparison.Ordinal));
        if (outermost is null || !isOfApplication(outermost.DeclaringType!))
        {
            return null;
        }

        Type type = StartedWork.ClassOf(outermost.DeclaringType!);
        bool isTimer = outermost.Name != "MoveNext"
            && Array.Exists(stack, static method => method.DeclaringType!.Name == "TimerQueueTimer");
        bool isOfProcess = type is { IsAbstract: true, IsSealed: true } || type == type.Assembly.EntryPoint?.DeclaringType
            || StartedWork.KeepsInstance(type);
        return new StopEvidence(OwnerKind.Host, StopEvidence.StopOfHost)
        {
            Active = new(StartedWork.NameOf(outermost, isTimer ? "timer" : "task")) { Class = StartedWork.NameOf(type), IsTimer = isTimer },

            // Without its Main, a host is stopped but not disposed, and the disposal might have ended the work.
            IsOwnerUncertain = (isOfProcess && calls.Owner.Value < CallOwners.Request) || OfCaller!.Main is null,
        };
    }
}
