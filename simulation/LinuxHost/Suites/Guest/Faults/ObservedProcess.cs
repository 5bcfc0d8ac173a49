using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Hosting.Suites.Guest.Hosts;
using SimGraph.Hosting.Suites.Guest.Rows;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Hosting.Suites.Guest.Session.Observations;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>The process of the tests, with the observers that show and disturb what its requests do. It knows no trial or result.</summary>
internal sealed class ObservedProcess
{
    /// <summary>The stack size of the threads that send requests or start hosts.</summary>
    public const int StackBytes = 4 * 1024 * 1024;

    /// <summary>Call before the process starts.</summary>
    public ObservedProcess(TestSession session, CallInjector faults, Func<Machine, IReadOnlyDictionary<string, string>> variablesOf)
    {
        Session = session;
        Calls = new CallWatch(session.Process, faults);
        Rows = new CommittedRows(session.Process, Calls, variablesOf);
        SharedContexts = new SharedContexts(Calls);
        Fakes = new FakeCalls(Calls);
        Code = new ApplicationCode(session.Process);
        Hosts = new ApplicationHosts(Calls, Code.IsOfApplication);
        Resources = new HeldResources(Calls);
        Errors = new RequestErrors(session.Process, Calls.Owner, Code);
        Requests = new RequestList(session);
        Servers = new IdleServers(this, session.Run.Shortcuts);
    }

    /// <summary>Receives each <c>DbConnection</c> before the application opens it.</summary>
    public event Action<object>? Opening;

    public TestSession Session { get; }

    public HostedProcess Hosted => Session.Process;

    public TestObserver Observer => Session.Observer;

    public World World => Hosted.Machine.World;

    public RequestList Requests { get; }

    public CallWatch Calls { get; }

    public CommittedRows Rows { get; }

    public SharedContexts SharedContexts { get; }

    public FakeCalls Fakes { get; }

    public ApplicationCode Code { get; }

    public ApplicationHosts Hosts { get; }

    public HeldResources Resources { get; }

    public RequestErrors Errors { get; }

    public IdleServers Servers { get; }

    /// <summary>Blocks the calling thread. That time does not count as a hang of the test.</summary>
    public bool Wait(Func<bool> until, TimeSpan limit)
    {
        Observer.Hangs.Restart();
        if (!until())
        {
            Servers.Wait(until, limit);
        }

        Observer.Hangs.Restart();
        return until();
    }

    public void Sleep(TimeSpan time) => Wait(static () => false, time);

    /// <summary>Returns whether the connection is tracked. Only the trials of copies look for leaks.</summary>
    public bool OnOpening(object connection)
    {
        Opening?.Invoke(connection);
        bool triesCopies = Session.Run.Target is { IsDirect: false } || (Session.Run.IsSearch && Requests.IsHolding);
        if (!triesCopies)
        {
            return false;
        }

        Calls.Origins.OnOpening();
        return Resources.OnOpening(connection);
    }
}
