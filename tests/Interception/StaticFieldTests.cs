using System.Runtime.CompilerServices;
using OrdinaryLibrary;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>The static fields of a referenced library belong to each process, and a test that expects otherwise is told so.</summary>
public sealed class StaticFieldTests
{
    private static readonly Counter[] Counts = [new()];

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
        await world.AddMachine("server", new()).Boot(static (_, _) => OrderAsync("of the server")).Exited;
        Catalog.Orders.Add("of the scenario");
        Assert.Equal(["of the scenario"], Catalog.Orders);
        Catalog.Orders.Clear();
    });

    [Fact]
    public void A_method_that_both_sides_call_means_the_copy_of_its_process() => Runs.Passing(static async (world, _) =>
    {
        static int CountOrders() => Catalog.Orders.Count;
        await world.AddMachine("server", new()).Boot(static (_, _) => OrderAsync($"{CountOrders()}")).Exited;
        Assert.Equal(0, CountOrders());
    });

    [Fact]
    public void A_change_inside_the_object_of_a_field_counts_too() => Assert.Contains("Counts", Runs.Of(static async (world, _) =>
    {
        await world.AddMachine("server", new()).Boot(static (_, _) => Task.FromResult(++Counts[0].Errors)).Exited;
        Assert.Equal(0, Counts[0].Errors);
    }).Violation?.Message);

    [Fact]
    public void An_unsafe_accessor_may_name_a_generic_class()
    {
        Assert.Equal(0, Accessor<int>.CountOf(null));
        Runs.Passing(static _ =>
        {
            Accessor<int>.CountOf(null) = 3;
            Assert.Equal((3, 0), (Box<int>.Count, Box<string>.Count));
            return Task.CompletedTask;
        });
    }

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

    private static Task OrderAsync(string order) => Task.Run(() => Catalog.Orders.Add(order));

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "_next")]
    private static extern ref int NextOf([UnsafeAccessorType("OrdinaryLibrary.Catalog, OrdinaryLibrary")] object? type);

    private sealed class Counter
    {
        public int Errors { get; set; }
    }

    private static class Box<T>
    {
        public static int Count { get; set; }
    }

    private static class Accessor<T>
    {
        [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "<Count>k__BackingField")]
        public static extern ref int CountOf([UnsafeAccessorType("SimGraph.Tests.Interception.StaticFieldTests+Box`1[[!0]]")] object? type);
    }
}
