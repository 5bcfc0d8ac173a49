using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly;

/// <summary>A session on one machine: known failures, the planted defect, and then scenarios and suites until the time is up.</summary>
internal static class LocalSchedule
{
    private const int TurnsPerSubjectMin = 3;
    private static readonly TimeSpan TurnMin = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan TurnMax = TimeSpan.FromMinutes(1);

    public static async Task RunAsync(SoakSession session, SoakState state, SoakOptions options, Terminal terminal)
    {
        CancellationToken cancellation = terminal.Interrupted;
        TimeSpan before = state.Elapsed;
        if (before > TimeSpan.Zero)
        {
            terminal.Out.WriteLine($"Continuing a session after {Quantity.Time(before)} of {Quantity.Time(options.Time)}");
        }

        var suites = new SuiteSchedule(session, state, options);
        suites.Prepare(session.Programs.Suites);
        var clock = new SessionClock(TimeProvider.System);
        session.Elapsed = () => before + clock.Elapsed;
        foreach (Turn repetition in session.Repetitions())
        {
            await RunTurnAsync(session, state.Turns, repetition, clock, terminal);
        }

        await suites.RepeatFailuresAsync(cancellation);
        await session.RunCanaryAsync(cancellation);

        // Sessions that are short or often killed must not always explore the same first scenarios.
        var order = new TurnOrder(session.Subjects.OrderBy(state.History.TurnsOf), options.Weights);
        int subjects = session.Subjects.Count();
        do
        {
            TimeSpan begun = clock.Elapsed;
            TimeSpan TurnOf(double part) => new(Math.Clamp(
                Math.Min((options.Time * part / TurnsPerSubjectMin).Ticks, (options.Time - before - begun).Ticks), TurnMin.Ticks,
                TurnMax.Ticks));
            if (options.Suites.Count > 0 && (subjects == 0 || suites.IsDue(begun)))
            {
                await suites.ExploreAsync(TurnOf(1.0 / TestSuite.All.Count), clock, cancellation);
                await session.DiagnoseAsync(cancellation);
            }
            else
            {
                Subject subject = order.Next();
                (string scenario, string profile, string method) = subject;
                var turn = new Turn(scenario, profile, state.History.NextSeed(scenario, profile, options.FirstSeed, options.LastSeed))
                {
                    Variant = new Variant(method),
                    Time = TurnOf(order.PartOf(subject)),
                };
                TurnResult result = await RunTurnAsync(session, state.Turns, turn, clock, terminal);
                order.Add(subject, result, clock.Elapsed - begun, hasNewFailure: await session.DiagnoseAsync(cancellation));
            }

            state.Elapsed = before + clock.Elapsed;
        }
        while (before + clock.Elapsed < options.Time);

        await session.RenewReportsAsync(cancellation);
        state.End();
    }

    private static async Task<TurnResult> RunTurnAsync(SoakSession session, long number, Turn turn, SessionClock clock, Terminal terminal)
    {
        clock.BeginTurn(turn.Scenario, turn.Time ?? TimeSpan.Zero);
        try
        {
            TurnResult result = await session.RunTurnAsync(number, turn, terminal.Interrupted);
            clock.EndTurn();
            return result;
        }
        catch (OperationCanceledException)
        {
            terminal.Out.WriteLine($"Unfinished seeds of {turn.Scenario}: from {turn.FromSeed}, with the profile {turn.Profile}");
            throw;
        }
    }
}
