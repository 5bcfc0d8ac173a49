using System.Runtime.CompilerServices;
using OrdinaryLibrary;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>The static fields of a referenced library belong to each process, and a test that expects otherwise is told so.</summary>
public sealed class StaticFieldTests
{
    [Fact]
    public void A_module_initializer_with_a_lambda_runs_once_in_each_process() => Runs.Passing(static _ =>
    {
        Assert.Equal(1, Catalog.CountCommands());
        return Task.CompletedTask;
    });

    [Fact]
    public void An_unsafe_accessor_reaches_the_field_of_the_process() => Runs.Passing(static _ =>
    {
        NextOf(null) += 10;
        Assert.Equal(16, Catalog.Next());
        return Task.CompletedTask;
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_scenario_that_reads_what_only_a_machine_has_changed_fails(bool keepsRunning)
    {
        Violation? violation = Runs.Of(async (world, _) =>
        {
            world.AddMachine("server", new()).Boot((_, stop) =>
            {
                Catalog.Orders.AddRange(["order", "order"]);
                return Task.Delay(keepsRunning ? Timeout.Infinite : 0, stop);
            });
            await Task.Delay(1000);
            Assert.Distinct(Catalog.Orders);
        }).Violation;

        Assert.Equal("harness.static-field", violation?.Name);
        Assert.StartsWith("the scenario reads Catalog.Orders, which only server has changed", violation!.Message);
    }

    [Fact]
    public void A_failed_assertion_about_such_a_field_names_it() => Assert.Contains("reads Catalog.Log", Runs.Of(static async (world, _) =>
    {
        await world.AddMachine("server", new()).Boot(static (_, _) => Task.FromResult(Catalog.Log = new StringWriter())).Exited;
        Assert.NotNull(Catalog.Log);
    }).Violation?.Message);

    [Fact]
    public void A_scenario_may_use_its_own_copy() => Runs.Passing(static async (world, _) =>
    {
        await world.AddMachine("server", new()).Boot(static (_, _) => Task.Run(static () => Catalog.Orders.Add("of the server"))).Exited;
        Catalog.Orders.Add("of the scenario");
        Assert.Equal(["of the scenario"], Catalog.Orders);
    });

    [Fact]
    public void A_process_starts_with_the_settings_of_a_setup_but_not_with_its_objects()
    {
        (Catalog.UsesNewPrices, Catalog.Log) = (true, TextWriter.Null);

        Runs.Passing(static _ =>
        {
            Assert.Equal((true, null), (Catalog.UsesNewPrices, Catalog.Log));
            return Task.CompletedTask;
        });
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "_next")]
    private static extern ref int NextOf([UnsafeAccessorType("OrdinaryLibrary.Catalog, OrdinaryLibrary")] object? type);
}
