using System.Globalization;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Running;
using SimGraph.Hosting.Threads;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Choices;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>The machine and the date that a seed chooses for a run of tests. Each of them is one that a real test run can meet.</summary>
/// <param name="Scheduling">The pool and the timers. It has no stalls, because those are interruptions.</param>
/// <param name="Calendar">The start of the run.</param>
/// <param name="Lead">The time from the beginning of the first test to the calendar's boundary; null if the boundary is far.</param>
internal sealed record TestEnvironment(Scheduling Scheduling, RunCalendar Calendar, TimeSpan? Lead)
{
    private const int QuietProcessors = 10;

    // Noon in the middle of a month is far from every boundary.
    private const int QuietDay = 14;
    private static readonly TimeSpan UntilMidnight = TimeSpan.FromHours(12);

    // Leads are up to 2^4 to 2^19 microseconds, so that both short and long tests cross the boundary.
    private const int LeadBitsMin = 4;
    private const int LeadScales = 16;
    private static readonly TimeSpan TimeForSetup = TimeSpan.FromSeconds(1);

    /// <summary>The wall time from the start of the run to the beginning of the first test; null if any time will do.</summary>
    public TimeSpan? UntilBeginning => Calendar.UntilBoundary - Lead;

    /// <summary>Whether the seed has chosen a time zone or a culture, which a team's own machines may never have.</summary>
    public bool IsAbroad => (Calendar.TimeZoneOfTests ?? Calendar.CultureOfTests) is not null;

    public static TestEnvironment Of(TestRun run)
    {
        var choices = new PlanChoices(new SeededChoices(run.Seed));
        bool isBounded = Has(TestChoice.Pool, odds: 3);
        bool hasTicks = Has(TestChoice.Timers, odds: 3);
        bool hasBoundary = Draws(TestChoice.Date, odds: 4);
        bool isAtBoundary = hasBoundary && !run.IsQuiet(TestChoice.Date);

        // Another zone would miss the boundary, and a failure among several tests is blamed on the others.
        bool mayBeAbroad = !hasBoundary && run.Tests.Count == 1;
        var scheduling = new Scheduling
        {
            Processors = isBounded ? Pick("processors", 1, 2, 2, 4) : QuietProcessors,
            IsPoolBounded = isBounded,
            IsLowOnMemory = isBounded && Has(TestChoice.Memory, odds: 4),
            WorkerChangePercent = Has(TestChoice.Order, odds: 4) ? Pick("workers", 50, 100) : 0,
            Tick = TimeSpan.FromMilliseconds(hasTicks ? Pick("tick", 1, 4, 4) : 0),
            TickOffset = TimeSpan.FromMicroseconds(hasTicks ? choices.Draw("test.tick-offset", 4_000) : 0),
            TimerSlackMax = TimeSpan.FromMicroseconds(hasTicks ? Pick("slack", 0, 100, 500, 2_000) : 0),
        };
        var calendar = new RunCalendar
        {
            FirstDay = QuietDay,
            Boundary = DateBoundary.Midnight + (isAtBoundary ? Pick("boundary", 0, 1, 2) : 0),
            UntilBoundary = isAtBoundary ? TimeForSetup : UntilMidnight,
            TimeZoneOfTests = mayBeAbroad && Has(TestChoice.TimeZone, odds: 8)
                ? Pick("zone", "Pacific/Auckland", "America/Los_Angeles", "Asia/Kolkata") : null,
            CultureOfTests = mayBeAbroad && Has(TestChoice.Culture, odds: 8) ? Pick("culture", "de-DE", "tr-TR", "en-US") : null,
        };
        if (run.Confirmation?.Trial.State is { ChangesClocks: true, Kind: var change })
        {
            calendar = calendar with
            {
                Boundary = change == StateKind.ClocksForward ? DateBoundary.SummerTimeBegins : DateBoundary.SummerTimeEnds,
                UntilBoundary = TrialState.UntilClockChange,
            };
        }

        int lead = 1 + choices.Draw("test.lead", 1 << (LeadBitsMin + choices.Draw("test.lead-scale", LeadScales)));
        return new TestEnvironment(scheduling, calendar, isAtBoundary ? TimeSpan.FromMicroseconds(lead) : null);

        bool Has(TestChoice choice, int odds) => !run.IsQuiet(choice) && Draws(choice, odds);

        bool Draws(TestChoice choice, int odds) => choices.Draw($"test.has-{choice}", odds) == 0;

        T Pick<T>(string option, params T[] values) => values[choices.Draw($"test.{option}", values.Length)];
    }

    /// <summary>Returns the plan of a run on this machine, and not before the plan's first day.</summary>
    public TestPlan ApplyTo(TestPlan plan) => plan with
    {
        Scheduling = Scheduling,
        Calendar = Calendar with
        {
            FirstDay = Math.Max(QuietDay, plan.Calendar.FirstDay),
            TimeZone = plan.Calendar.TimeZone,
            Culture = plan.Calendar.Culture,
            TimeZoneOfTests = plan.Calendar.TimeZone is null ? Calendar.TimeZoneOfTests : null,
            CultureOfTests = plan.Calendar.Culture is null ? Calendar.CultureOfTests : null,
        },
    };

    /// <summary>Says how one choice differs from that of a quiet run.</summary>
    public string Describe(TestChoice choice) => choice switch
    {
        TestChoice.Date => string.Create(
            CultureInfo.InvariantCulture, $"the test began at {Calendar.Start() + UntilBeginning:HH:mm:ss.fff}") + Calendar.Boundary switch
            {
                DateBoundary.EndOfMonth => " on the last day of a month",
                DateBoundary.EndOfYear => " on the last day of a year",
                _ => string.Empty,
            },
        TestChoice.Pool => Scheduling.Processors == 1 ? "the machine had 1 processor, so the thread pool began with 1 thread"
            : $"the machine had {Scheduling.Processors} processors, so the thread pool began with {Scheduling.Processors} threads",
        TestChoice.Timers => string.Create(
            CultureInfo.InvariantCulture,
            $"timers fired slightly early or late, as with a kernel that ticks every {Scheduling.Tick.TotalMilliseconds} ms"),
        TestChoice.Order => "the failure depends on the order in which ready work runs, or on the thread that runs it",
        TestChoice.Memory => "the pool replaced blocked threads only twice per second, as it does when memory is short",
        TestChoice.TimeZone => $"the time zone was {Calendar.TimeZoneOfTests}; --time-zone sets one for all runs",
        TestChoice.Culture => $"the culture was {Calendar.CultureOfTests}; --culture sets one for all runs",
        TestChoice.Randomness => "the failure depends on random numbers or GUIDs",
        _ => "the failure depends on hash codes, which differ between processes",
    };
}
