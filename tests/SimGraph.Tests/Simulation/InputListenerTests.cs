using SimGraph.Properties;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Inputs;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>An input listener observes the calls to components without changing the run.</summary>
public sealed class InputListenerTests
{
    [Theory, Slow]
    [InlineData("cluster", 1)]
    [InlineData("cluster", 3)]
    [InlineData("backup", 1)]
    [InlineData("storage-wal", 1)]
    [InlineData("storage-wal", 2)]
    [InlineData("storage-graph", 1)]
    public void A_listener_does_not_change_the_run(string name, ulong seed)
    {
        IScenario scenario = ScenarioCatalog.All.Single(known => known.Name == name);
        var request = new ScenarioRequest { Seed = seed };
        RunResult silent = scenario.Run(request).Result;
        int observed = 0;
        long lastStep = 0;
        RunResult listened = scenario.Run(request with
        {
            InputListener = input =>
            {
                observed++;
                Assert.InRange(input.Step, lastStep, silent.Steps);
                lastStep = input.Step;
                _ = input.Answer?.IsCompleted;
            },
        }).Result;
        Assert.True(observed > 0, "no input was reported, so this test proves nothing");
        Assert.Equal(
            (silent.Hash, silent.Steps, silent.EventsFired, silent.VirtualTime),
            (listened.Hash, listened.Steps, listened.EventsFired, listened.VirtualTime));
    }

    [Fact]
    public void Each_call_is_reported_with_its_machine_boot_task_and_result()
    {
        var observed = new List<RecordedInput>();
        var world = new World(new WorldOptions { Seed = 1, InputListener = observed.Add });
        Machine machine = world.AddMachine("m", new MachineOptions());
        world.Run(async (_, _) =>
        {
            for (int boot = 0; boot < 2; boot++)
            {
                Incarnation process = machine.Boot(async (platform, _) =>
                {
                    IInputLog log = platform.Probes.OpenInputLog("door", "front")!;
                    await Task.Yield();
                    log.Asked("knock", Task.CompletedTask, new InputArgument("times", [3]));
                });
                await process.Exited;
            }
        });
        Assert.Equal([1, 2], observed.Select(static input => input.Life));
        RecordedInput first = observed[0];
        Assert.Equal(("m", "door", "front", "knock"), (first.Machine, first.Component, first.Name, first.Call));
        Assert.StartsWith("main#", first.Caller, StringComparison.Ordinal);
        Assert.NotEqual(first.Caller, observed[1].Caller);
        Assert.True(first.Answer!.IsCompletedSuccessfully);
        Assert.Equal("times", Assert.Single(first.Arguments).Name);
    }

    [Fact]
    public void Without_a_listener_there_is_no_log_of_inputs()
    {
        IInputLog? opened = null;
        var world = new World(new WorldOptions { Seed = 1 });
        world.Run((_, platform) =>
        {
            opened = platform.Probes.OpenInputLog("door", "front");
            return Task.CompletedTask;
        });
        Assert.Null(opened);
        Assert.Null(((IProbes)new NoProbes()).OpenInputLog("door", "front"));
    }
}
