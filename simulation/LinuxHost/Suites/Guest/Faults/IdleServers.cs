using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Faults;

// Redis wakes ten times a second, and PostgreSQL has several such timers. In a long wait, their system calls cost more than the trials. So
// a database or cache that has no work pauses until the next contact, and then each of its timers that is due fires once. The application
// never pauses, so its workers and timeouts are exact.
/// <summary>Makes the waits of a run cheap.</summary>
internal sealed class IdleServers(ObservedProcess process, Shortcuts shortcuts)
{
    // A server may finish the work of a request by itself, such as the expiry of a key. So for this time, it only pauses briefly.
    private static readonly TimeSpan TimeOfNaps = TimeSpan.FromSeconds(61), Nap = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan AwakeTime = TimeSpan.FromMilliseconds(50), LongSleep = TimeSpan.FromSeconds(10);

    private readonly List<Machine> _contacted = [];
    private readonly List<Machine> _paused = [];
    private TimeSpan? _start;

    private TimeSpan Now => process.World.Now;

    private bool IsLongWait => Now >= _start + TimeOfNaps;

    /// <summary>Blocks the calling thread. Afterwards all servers run, unless this is part of a longer wait.</summary>
    public void Wait(Func<bool> until, TimeSpan limit)
    {
        if (limit < Nap / 2)
        {
            Caller.Threads.Suspend(limit, until);
            return;
        }

        TimeSpan end = Now + limit;
        During(() =>
        {
            while (Now < end && !until())
            {
                process.Observer.Hangs.Restart();
                SleepUntil(until, Min(end, Now + (IsLongWait ? LongSleep : Nap)));
                if (!IsLongWait)
                {
                    ResumeAll();
                }
            }
        });
    }

    /// <summary>Lets several waits count as one.</summary>
    public void During(Action waits)
    {
        if (_start is not null)
        {
            waits();
            return;
        }

        (_start, process.Calls.Contacting) = (Now, OnContact);
        waits();
        ResumeAll();
        (_start, process.Calls.Contacting) = (null, null);
    }

    /// <summary>Pauses the servers that have had no traffic since the previous call.</summary>
    public void Pause()
    {
        bool mayPause = IsLongWait || shortcuts.HasFlag(Shortcuts.IdleServers);
        Machine[] idle = mayPause && _start is not null ? Caller.Unsimulated(() => process.World.Machines.Where(IsIdle).ToArray()) : [];
        _contacted.Clear();
        if (idle is not [])
        {
            _paused.AddRange(idle);
            process.World.Scheduler.Schedule(new ForMachines(idle, static server => server.Pause()), 0);
        }
    }

    private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;

    private void SleepUntil(Func<bool> until, TimeSpan end)
    {
        while (Now < end && !until())
        {
            _contacted.Clear();
            Caller.Threads.Suspend(Min(AwakeTime, end - Now), until);
            bool isQuiet = _contacted is [];
            if (Now >= end || until())
            {
                return;
            }

            Pause();
            if (isQuiet)
            {
                Caller.Threads.Suspend(end - Now, () => _contacted is not [] || until());
            }
        }
    }

    private void ResumeAll() => Array.ForEach([.. _paused], OnContact);

    private bool IsIdle(Machine server)
    {
        Machine tests = process.Hosted.Machine;
        if (server == tests || server is not { IsOn: true, IsPaused: false } || _contacted.Contains(server))
        {
            return false;
        }

        WatchedConnection[] open = [.. process.Calls.Connections.Where(connection => connection.Server.Machine == server)];
        bool isStore = process.Calls.Sessions.Exists(session => session.Server == server)
            || Array.Exists(open, static connection => connection.Protocol?.Role is ServerRole.Database or ServerRole.Cache);
        bool hasOtherPeers = process.Hosted.Shared.Traffic.Pairs
            .Any(pair => pair.Client != pair.Server && pair.Client != tests && (pair.Server == server || pair.Client == server));
        return isStore && !hasOtherPeers && !Array.Exists(open, static connection => connection.AwaitsAnswer || connection.IsBusy);
    }

    private void OnContact(Machine server)
    {
        if (!_contacted.Contains(server))
        {
            _contacted.Add(server);
        }

        if (_paused.Remove(server))
        {
            process.World.Scheduler.Schedule(new ForMachines([server], static paused => paused.Resume()), 0);
        }
    }
}
