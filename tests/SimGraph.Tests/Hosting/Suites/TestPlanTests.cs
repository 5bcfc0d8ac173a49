using SimGraph.Hosting;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Simulation.Exploration.Shrinking;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class TestPlanTests
{
    [Fact]
    public void The_first_run_of_a_test_under_faults_has_the_time_of_a_screening()
    {
        TestPlan listing = TestPlan.Of(new([TestPlan.ServiceOf("/shop/Tests.dll")], TestPlan.MachineName));
        var plain = new TestRun([ScriptedSuite.Test("Cart.Adds")], TestRun.QuietSeed);

        TimeSpan first = TimeoutOf(plain with { Job = new ObserveJob() });

        Assert.Equal(TimeoutOf(plain with { Job = new ScreenJob(new()) }), first);
        Assert.True(first > TimeoutOf(plain));

        TimeSpan TimeoutOf(TestRun run) => ((TestPlan)TestPlan.CaseOf(listing, run).Plan).RunTimeout;
    }

    [Fact]
    public void A_test_with_servers_has_time_for_their_start()
    {
        using var folder = ScratchFolder.Create();
        HostedService tests = TestPlan.ServiceOf(Path.Join(folder.FullName, "Tests.dll"));
        TimeSpan alone = TimeoutOf(tests);

        Assert.True(TimeoutOf(tests, new("db", new HostedProgram("/shop/Server.dll"))) > alone);
        File.WriteAllText(Path.Join(folder.FullName, "Docker.DotNet.dll"), "");
        Assert.True(TimeoutOf(tests) > alone);

        static TimeSpan TimeoutOf(params HostedService[] services)
        {
            var run = new TestRun([ScriptedSuite.Test("Cart.Adds")], TestRun.QuietSeed);
            return ((TestPlan)TestPlan.CaseOf(TestPlan.Of(new(services, TestPlan.MachineName)), run).Plan).RunTimeout;
        }
    }

    [Fact]
    public void A_recorded_plan_has_every_field_that_the_process_of_its_run_receives()
    {
        TestPlan listing = TestPlan.Of(new([TestPlan.ServiceOf("/shop/Tests.dll") with { Ports = [new(80, 81)] }], TestPlan.MachineName));
        for (ulong seed = 0; seed < 100; seed++)
        {
            var run = new TestRun([ScriptedSuite.Test("Cart.Adds")], seed)
            {
                Quiet = TestChoice.Randomness | TestChoice.HashOrder,
                Interruptions = seed % 2 == 0 ? null : [new(long.MinValue, TimeSpan.FromTicks(7))],
            };
            object plan = TestPlan.CaseOf(listing, run).Plan;

            Assert.Equal(RecordCodec.Encode(plan), RecordCodec.Encode(RecordedPlans.Read(PlanText.Write(plan))));
        }
    }
}
