using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Tests.Requests;

/// <summary>
/// Makes a long wait for the timers of the application cheap. A database or cache that has no work pauses until the next contact, and
/// then each of its timers that is due fires once.
/// </summary>
internal sealed class IdleServers
{
    // A server may finish the work of a request by itself, such as the expiry of a key.
    private static readonly TimeSpan AwakeTime = TimeSpan.FromSeconds(61);

    private readonly RequestRun _run;
    private readonly TimeSpan _start;
    private readonly List<Machine> _contacted = [];
    private readonly List<Machine> _paused = [];

    public IdleServers(RequestRun run)
    {
        (_run, _start) = (run, run.World.Now);
        run.Calls.Contacting = OnContact;
    }

    /// <summary>Pauses the servers that have had no traffic since the previous call.</summary>
    public void Pause()
    {
        Machine[] idle = _run.World.Now < _start + AwakeTime ? [] : [.. _run.World.Machines.Where(IsIdle)];
        _contacted.Clear();
        if (idle is not [])
        {
            _paused.AddRange(idle);
            _run.World.Scheduler.Schedule(new ForMachines(idle, static server => server.Pause()), 0);
        }
    }

    /// <summary>Resumes all servers.</summary>
    public void End()
    {
        Array.ForEach([.. _paused], OnContact);
        _run.Calls.Contacting = null;
    }

    private bool IsIdle(Machine server)
    {
        Machine tests = _run.Session.Process.Machine;
        if (server == tests || server is not { IsOn: true, IsPaused: false } || _contacted.Contains(server))
        {
            return false;
        }

        WatchedConnection[] open = [.. _run.Calls.Connections.Where(connection => connection.Server.Machine == server)];
        bool isStore = _run.Calls.Sessions.Exists(session => session.Server == server)
            || Array.Exists(open, static connection => connection.Protocol?.Role is ServerRole.Database or ServerRole.Cache);
        bool hasOtherPeers = _run.Session.Process.Shared.Traffic.Pairs
            .Any(pair => pair.Client != pair.Server && pair.Client != tests && (pair.Server == server || pair.Client == server));
        return isStore && !hasOtherPeers && !Array.Exists(open, static connection => connection.AwaitsAnswer);
    }

    private void OnContact(Machine server)
    {
        if (!_contacted.Contains(server))
        {
            _contacted.Add(server);
        }

        if (_paused.Remove(server))
        {
            _run.World.Scheduler.Schedule(new ForMachines([server], static paused => paused.Resume()), 0);
        }
    }
}
