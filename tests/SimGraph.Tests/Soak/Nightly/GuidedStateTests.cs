using SimGraph.Soak.Nightly;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>State with turns of the former method <c>guide</c>.</summary>
public sealed class GuidedStateTests : IDisposable
{
    // From a file that commit d56f5365 has written, with a shorter id of the session. Only a varied plan shows its failure.
    private const string Rows =
        """
        INSERT INTO session VALUES('28a90ac2','2020-01-05T03:38:54.9632086+00:00','unknown');
        INSERT INTO build VALUES('28a90ac2','0a43c913e8f8');
        INSERT INTO turn VALUES('28a90ac2',0,'stairs','swarm',1,1,34476,0.0,0.589595);
        INSERT INTO turn VALUES('28a90ac2',1,'stairs','swarm',1,34477,42153,0.0,0.485855);
        INSERT INTO variant VALUES('28a90ac2',0,'guide','','1 2 3 4 7 27 168');
        INSERT INTO variant VALUES('28a90ac2',1,'guide','1 2 3 4 7 27 168','');
        INSERT INTO failure VALUES('28a90ac2',1,2,'stairs.top',34822,26,'13 steps of 420','artifacts/stairs-stairs.top-09791e.simgraph');
        INSERT INTO run_size VALUES('28a90ac2',1,2,'stairs.top',0,1);
        INSERT INTO diagnosis VALUES('28a90ac2','stairs',2,'stairs.top','','','Not bisected: see --bisect.');
        """;

    private static readonly ExplorationScenario Stairs = new("stairs", static (_, _) => Task.CompletedTask);

    private readonly SoakDatabase _database = SoakDatabase.OpenFile(":memory:");
    private readonly SoakState _state;

    public GuidedStateTests()
    {
        _database.Execute(Rows);
        _state = SoakState.BeginOrResume(_database, "unknown", "build", "options");
    }

    public void Dispose() => _database.Dispose();

    [Fact]
    public void Its_failure_stays_and_plain_runs_do_not_clear_it()
    {
        _state.Add(0, new Turn("stairs", "swarm", 1), TurnResult.Empty with { Runs = 1_000_000 });

        SoakFailure failure = Assert.Single(_state.ReadAll().Failures);

        Assert.Equal(("stairs.top", FailureStatus.Unseen, 26), (failure.Name, failure.Status, failure.FailedRuns));
        Assert.Equal(new Subject("stairs", "swarm", "guide"), failure.Counted);
    }

    [Fact]
    public void A_session_tries_the_plain_seed_of_its_failure_and_a_report_prefers_the_recording()
    {
        SoakFailure failure = _state.History.Failures().Single();
        string existing = typeof(GuidedStateTests).Assembly.Location;

        Assert.Equal(new Turn("stairs", "swarm", 34822) { Variant = Variant.Plain }, failure.ToTurn());
        Assert.Contains(" repro 34822 ", failure.ToCommand(Stairs), StringComparison.Ordinal);
        Assert.Contains(Path.GetFileName(existing), (failure with { Artifact = existing }).ToCommand(Stairs), StringComparison.Ordinal);
    }
}
