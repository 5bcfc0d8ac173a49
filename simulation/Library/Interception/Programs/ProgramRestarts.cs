// Many services end if their database is away when they start, and rely on Docker or systemd to start them again. That is no finding, as
// long as a fault explains the exception. A mistake, such as a null reference, has no such excuse, and neither has an endless crash loop.

using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Interception.Hosts;
using SimGraph.Simulation.Interception.Processes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Programs;

/// <summary>Restarts the built program of one machine if it gives up as its <see cref="Supervision"/> allows.</summary>
internal sealed class ProgramRestarts
{
    private const int RestartsInRowMax = 100, DoublingsMax = 4;

    private static readonly TimeSpan FirstDelay = TimeSpan.FromMilliseconds(500);

    private int _inRow;
    private ProgramBuild? _server;

    public static ProgramRestarts Of(Machine machine)
    {
        Dictionary<Machine, ProgramRestarts> all = InterceptedRun.Current.Part<Dictionary<Machine, ProgramRestarts>>();
        return all.GetValueOrDefault(machine) ?? (all[machine] = new());
    }

    public void Watch(SimulatedProcess process)
    {
        process.Incarnation.GivesUp = failure => GivesUp(process, failure);
        process.Incarnation.Ending += () => (_server, _inRow) = process.HasListened ? (process.Build, 0) : (_server, _inRow);
    }

    /// <summary>Returns whether the process, which is about to end, will be restarted.</summary>
    /// <param name="process">A watched process.</param>
    /// <param name="failure">Null for the exit code 0, with which some servers end after they have logged their exception.</param>
    public bool GivesUp(SimulatedProcess process, Exception? failure)
    {
        (Incarnation ending, Machine machine) = (process.Incarnation, process.Machine);
        bool isAllowed = process.HasListened ? failure is not null && machine.Supervision.HasFlag(Supervision.ByPolicy)
            : machine.Supervision != Supervision.None && (failure is not null || _server == process.Build);
        if (process.HasListened && failure is null && !machine.Supervision.HasFlag(Supervision.ByPolicy)
            && !ending.StopRequest.IsCancellationRequested && IsExplained(process, failure))
        {
            InterceptedRun.Current.Part<LastingErrors>().NoteQuit(ending);
        }

        if (!isAllowed || _inRow == RestartsInRowMax || !IsExplained(process, failure))
        {
            return false;
        }

        machine.World.Count("restarts");
        _ = new Alarm(machine.World, FirstDelay * (1 << Math.Min(_inRow++, DoublingsMax)), () =>
        {
            if (machine.Boots == ending.Number && !machine.IsOn && !ending.StopRequest.IsCancellationRequested)
            {
                machine.Restart();
            }
        });
        return true;
    }

    // A start is one piece of work, so any of its failed calls may have led to its exception, even to a statement that the database
    // rejects. An exit code does not say why the program has ended, so the program must have met the fault shortly before.
    private static bool IsExplained(SimulatedProcess process, Exception? failure)
    {
        using var real = new RealScope();
        (ProcessTrails trails, TimeSpan shutdown) = (process.Trails, TaskScope.DefaultStopLimit);
        return failure is null or ProcessExitException
            ? trails.Exceptions.OfLatest(trails.Causes.Now - shutdown, trails.Causes.ErrorWithin(shutdown)) is not null
            : trails.CauseOf(failure) is not null
                || (!process.HasListened && trails.Causes.Errors.Count > 0 && !Incarnation.IsDefect(failure));
    }
}
