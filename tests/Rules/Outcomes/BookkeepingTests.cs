using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Simulation.Faults;
using SimGraph.Tests.Rules.Judging;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Outcomes;

public sealed class BookkeepingTests
{
    [Fact]
    public void A_scheduler_gets_faults_only_around_a_submission_and_at_a_receipt()
    {
        ObservedCall[] calls =
        [
            AtLine(1, "INSERT INTO orders"), AtLine(2, "INSERT INTO job"), AtLine(2, "INSERT INTO queue"), AtLine(2, "COMMIT"),
            OfPackage("UPDATE queue"), OfWorker("UPDATE orders"), OfPackage("INSERT INTO state"), OfPackage("DELETE FROM queue"),
        ];

        Assert.Equal(["INSERT INTO orders", "INSERT INTO job", "COMMIT", "UPDATE orders"], Faulted(calls, MachineFaultKind.AnswerLost));
        Assert.Equal(["INSERT INTO orders", "INSERT INTO job", "UPDATE orders"], Faulted(calls, MachineFaultKind.RequestLost));

        ObservedCall[] holdable = [.. calls.Select(static call => call with { Faults = [MachineFaultKind.Hold] })];
        var usual = new RequestOutcome(200) { Calls = holdable, Rows = [new("orders", "1")] };
        Assert.Equal("Crash", TrialList.WithNewHosts(new(usual)).Single(static trial => trial.Call == "INSERT INTO state").Kind.Name);
        var workers = new ActorCalls(usual, static call => call.Owner == CallOwners.Background);
        Assert.Equal("UPDATE orders", workers.All[workers.LastSwitch(workers.All.Length, workers.All)].Call.Name);
    }

    [Fact]
    public void A_package_that_commits_the_users_entities_gets_all_faults()
    {
        ObservedCall save = OfWorker("UPDATE orders") with { Author = CallAuthor.UnitOfWork, IsInTransaction = true };
        ObservedCall[] calls = [OfPackage("UPDATE inbox"), save, OfPackage("COMMIT") with { IsInTransaction = true }];

        Assert.Equal(["UPDATE orders", "COMMIT"], Faulted(calls, MachineFaultKind.AnswerLost));
    }

    [Fact]
    public void Only_tables_that_the_application_never_writes_are_private()
    {
        var tables = new PrivateTables();
        tables.Note(OfPackage("UPDATE jobs.server"));
        tables.Note(OfPackage("UPDATE jobs.job"));
        tables.Note(Call("INSERT INTO jobs.job"));
        tables.Note(OfWorker("COPY public.journal") with { Author = CallAuthor.Logger });
        tables.Note(Call("INSERT INTO journal") with { Author = CallAuthor.Logger });

        Assert.Equal(
            ["server", "jobs.job"],
            tables.RemoveFrom([new("jobs.server", "1"), new("server", "1"), new("jobs.job", "1"), new("journal", "1")])
                .Select(static row => row.Table));
    }

    [Theory]
    [InlineData("9>8", true)]
    [InlineData("9>7", false)]
    public void A_retry_of_a_job_is_judged_without_the_rows_that_its_scheduler_adds(string change, bool isSound)
    {
        var request = new JudgedRequest("200 stock#1:n=9>8 +jobs.state:n=5") { Calls = [OfWorker("UPDATE stock")] };
        string retried = $"200 stock#1:n={change} +jobs.state:n=5 +jobs.state:n=5";

        string verdict = request.VerdictOf(At(Trial(retried), OfWorker("UPDATE stock"), OfPackage("INSERT INTO jobs.state")));

        Assert.Equal(isSound, verdict == "sound");
    }

    [Theory]
    [InlineData("200 stock#1:n=9>8", "UPDATE stock", true)]
    [InlineData("200 stock#1:n=9>8", "SELECT * FROM journal", false)]
    [InlineData("200 stock#1:n=9>8", "INSERT INTO journal", false)]
    [InlineData("200", "SELECT 1", false)]
    public void A_varying_table_is_a_log_only_beside_the_real_effect_and_if_nothing_uses_it(string effect, string statement, bool isLog)
    {
        var request = new JudgedRequest($"{effect} +journal:text=a")
        {
            Again = effect,
            Calls = [Call(statement), OfWorker("INSERT INTO journal")],
        };

        Assert.Equal(isLog, LogSinks.IsLog("journal", request.Judge.Expected));
    }

    private static ObservedCall AtLine(int line, string statement) => Call(statement) with { Stack = [new("Post", "Api.cs", line)] };

    private static ObservedCall OfWorker(string statement) => Call(statement, owner: CallOwners.Background);

    private static ObservedCall OfPackage(string statement) => OfWorker(statement) with { Author = CallAuthor.Package };

    private static IEnumerable<string> Faulted(ObservedCall[] calls, MachineFaultKind fault) =>
        TrialList.WithOneHost(new(new(200) { Calls = [.. calls.Select(call => call with { Faults = [fault] })] }))
            .Select(static trial => trial.Call);
}
