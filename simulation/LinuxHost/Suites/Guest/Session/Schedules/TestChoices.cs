using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Hosting.Suites.Guest.Session.Schedules;

/// <summary>
/// Answers the choices of a run of tests. Ready work runs oldest first until the tests begin, and then by a strategy that the seed draws.
/// A thread that was switched out runs after all other work, as after a priority change point of PCT.
/// </summary>
internal sealed class TestChoices : IChoiceSource
{
    // Priorities and switches starve a thread, for which a polling loop may be waiting. So they hold for about a virtual millisecond.
    private const int UnfairStepsMax = 300;

    // A pick costs time in proportion to the ready work, unless it takes the newest. A long list is therefore mostly taken from its end.
    private const int ReadyMax = 1_024;
    private const int PicksPerOldest = 64;

    private readonly TestRun _run;
    private readonly IChoiceSource _values;
    private readonly SeededChoices _quiet = new(TestRun.QuietSeed);
    private readonly SeededChoices _seeded;
    private readonly RandomWalk _fair;
    private ScheduleStrategy? _strategy;
    private ReadyList? _ready;
    private int _overtaken;
    private int? _rival;

    /// <param name="run">The run.</param>
    /// <param name="values">Answers the choices that are neither quiet nor picks of ready work; null for the seed.</param>
    public TestChoices(TestRun run, IChoiceSource? values)
    {
        _run = run;
        _seeded = new SeededChoices(run.Seed);
        _values = values ?? _seeded;
        _fair = new RandomWalk(_seeded);

        // Which of two parallel tests begins first is a choice as well.
        if (run.IsParallel)
        {
            Explore();
        }
    }

    public bool Picks => true;

    /// <summary>The task under which threads that were switched out continue.</summary>
    public SimulatedTask? SwitchedOut { get; set; }

    /// <summary>Whether other work could run instead of the current step.</summary>
    public bool HasReadyWork => _ready?.Count > 0;

    /// <summary>Whether a preemption has chosen the current step.</summary>
    public bool IsStepChosen { get; private set; }

    /// <summary>The amount of other work that was ready at the latest preemption.</summary>
    public int Rivals { get; private set; }

    /// <summary>Lets an <see cref="Interruption.Rival"/> run after the current step, whose thread is about to be switched out.</summary>
    public void SwitchTo(int? rival) => _rival = rival;

    /// <summary>Starts the strategy of the seed, unless it has started.</summary>
    public void Explore()
    {
        if (_strategy is null && !_run.IsQuiet(TestChoice.Order))
        {
            var choices = new PlanChoices(_seeded);
            int steps = 8 << choices.Draw("test.strategy.steps", 5);
            _strategy = choices.Draw("test.strategy", 4) switch
            {
                0 => new DelayBounded(_seeded, delays: choices.Draw("test.strategy.delays", 4), steps),
                1 => new PriorityChangePoints(_seeded, depth: 1 + choices.Draw("test.strategy.depth", 3), steps),
                _ => _fair,
            };
        }
    }

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound) => site.Name switch
    {
        // A timer that is due fires before ready work.
        "schedule.due" when _strategy is null => 1,
        "random.hosted" when _run.IsQuiet(TestChoice.Randomness) => _quiet.Next(site, machine, ordinal, bound),
        "hosted.hash-codes" when _run.IsQuiet(TestChoice.HashOrder) => _quiet.Next(site, machine, ordinal, bound),
        _ => _values.Next(site, machine, ordinal, bound),
    };

    public uint Pick(ChoiceSite site, ulong ordinal, ReadyList ready)
    {
        _ready = ready;
        int? chosen = TakeRival(ready);
        IsStepChosen = chosen is not null;
        if (chosen is not null)
        {
            return (uint)chosen;
        }

        if (ready.Count > ReadyMax)
        {
            return ordinal % PicksPerOldest == 0 ? 0 : (uint)ready.Count - 1;
        }

        int position = _strategy is null ? 0 : (_strategy.Steps < UnfairStepsMax ? _strategy : _fair).PickNext(ready);
        return (uint)(SwitchedOut is { } task ? RunLast(task.Number, ready, position) : position);
    }

    // Returns null if the rival does not exist, as after a change of the code. The preemption is then an ordinary switch.
    private int? TakeRival(ReadyList ready)
    {
        if (_rival is not { } rival)
        {
            return null;
        }

        (_rival, Rivals) = (null, ready.Count - 1);
        if (rival < 0 || rival >= Rivals)
        {
            return null;
        }

        // The preempted thread is usually last in the queue, but a timer may have queued work after it.
        int preempted = ready.Count - 1;
        while (preempted > 0 && ready.TaskAt(preempted) != SwitchedOut!.Number)
        {
            preempted--;
        }

        return rival < preempted ? rival : rival + 1;
    }

    private int RunLast(int task, ReadyList ready, int picked)
    {
        int oldest = -1;
        int other = -1;
        for (int i = 0; i < ready.Count; i++)
        {
            int position = (picked + i) % ready.Count;
            if (ready.TaskAt(position) == task)
            {
                oldest = oldest < 0 ? position : Math.Min(oldest, position);
            }
            else if (other < 0)
            {
                other = position;
            }
        }

        if (oldest >= 0 && other >= 0 && ++_overtaken <= UnfairStepsMax)
        {
            return other;
        }

        _overtaken = 0;
        return oldest < 0 || other < 0 ? picked : oldest;
    }
}
