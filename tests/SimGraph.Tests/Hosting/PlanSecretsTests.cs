using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class PlanSecretsTests
{
    private static readonly HostedPlan Plan = new()
    {
        Machines =
        [
            "db=PGPASSWORD=postgres Password__RequiredLength=8 db --requirepass madeup1",
            "api=Db=Host=db;Password=madeup2 Hook=http://bot/madeup3/send STRIPE_KEY=madeup4 api --token=madeup3 --key a",
        ],
    };

    private static readonly PlanSecrets Secrets = new([Plan], new Dictionary<string, string> { ["BOT_TOKEN"] = "madeup3" });

    [Fact]
    public void A_recorded_plan_has_no_secret_and_gets_them_back_from_its_system()
    {
        string recorded = PlanText.Write(Secrets.Conceal(Plan));
        Assert.DoesNotMatch("madeup|postgres", recorded);
        Assert.Equal(PlanText.Write(Plan), PlanText.Write(Secrets.Reveal((HostedPlan)PlanText.Read(recorded, typeof(HostedPlan)))));
    }

    [Fact]
    public void A_command_refers_to_variables() => Assert.Equal(
        "--machine \"db='PGPASSWORD=${PGPASSWORD?}' Password__RequiredLength=8 db --requirepass '${DB_REQUIREPASS?}'\" "
            + "--machine \"api='Db=${Db?}' 'Hook=${Hook?}' 'STRIPE_KEY=${STRIPE_KEY?}' api '--token=${BOT_TOKEN?}' --key a\"",
        PlanOptions.ToArguments(Secrets.Conceal(Plan)));

    [Fact]
    public void A_missing_value_is_an_error_and_another_value_is_a_change()
    {
        HostedPlan recorded = Secrets.Conceal(Plan with { Machines = [Plan.Machines[0]] });
        var environment = new Dictionary<string, string> { ["PGPASSWORD"] = "postgres" };
        UsageException missing = Assert.Throws<UsageException>(() => new PlanSecrets([], environment).Reveal(recorded));
        Assert.EndsWith(":\n  DB_REQUIREPASS, for '--requirepass' of db", missing.Message, StringComparison.Ordinal);

        environment["DB_REQUIREPASS"] = "other";
        List<string> changed = [];
        Assert.EndsWith(" other", new PlanSecrets([], environment).Reveal(recorded, changed).Machines[0], StringComparison.Ordinal);
        Assert.Equal(["DB_REQUIREPASS"], changed);
    }

    [Fact]
    public void A_known_value_is_hidden_without_its_name_unless_it_is_a_word()
    {
        var sent = new TraceRecord(1, 0, default, 0, "api", null, TraceKind.Send, 1, 9, "postgres refuses madeup2");
        Assert.Equal(
            sent with { Text = "postgres refuses ***", Payload = "a*******b" }, Secrets.Values.Hide(sent with { Payload = "amadeup4b" }));
    }
}
