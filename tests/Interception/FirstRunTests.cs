using System.ComponentModel.DataAnnotations;
using System.Reflection;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>Later runs find full caches and optimized code. A program sees no difference from the first.</summary>
public sealed class FirstRunTests
{
    [Fact]
    public void A_static_constructor_behind_a_cache_shifts_no_random_number() => AssertRepeats(static () =>
    {
        Validate(new Order());
        return Task.FromResult($"{Guid.NewGuid()} {new object().GetHashCode()}");
    });

    [Fact]
    public void A_static_constructor_behind_a_cache_takes_no_time() => AssertRepeats(static async () =>
    {
        // The first 10,000 steps take no time.
        for (int step = 0; step < 10_200; step++)
        {
            await Task.Yield();
            if (step == 10_100)
            {
                Validate(new Invoice());
            }
        }

        return $"{DateTime.UtcNow.Ticks}";
    });

    [Fact]
    public void Each_process_and_class_draws_other_numbers() => Runs.Passing(static async (world, _) =>
    {
        List<Guid> ids = [];
        Task DrawAsync(Runtime.IPlatform platform, CancellationToken stop)
        {
            ids.AddRange(Named<Order>.Id, Named<Invoice>.Id, Guid.NewGuid());
            return Task.CompletedTask;
        }

        await Task.WhenAll(world.AddMachine("a", new()).Boot(DrawAsync).Exited, world.AddMachine("b", new()).Boot(DrawAsync).Exited);
        Assert.Equal(6, ids.Distinct().Count());
    });

    // A background thread decides when the runtime optimizes a method, so this asks whether it may.
    [Fact]
    public void A_test_that_requests_a_collection_keeps_its_first_code()
    {
        static void Collect() => GC.Collect();
        static void Call() => Collect();
        static bool IsFixed(Delegate method) => method.Method.MethodImplementationFlags.HasFlag(MethodImplAttributes.NoOptimization);
        Assert.Equal((true, true, false), (IsFixed(Collect), IsFixed(Call), IsFixed(Validate)));
    }

    // The validator asks TypeDescriptor only once about each type.
    private static void Validate(object model) =>
        Validator.ValidateProperty("name", new ValidationContext(model) { MemberName = nameof(Order.Name) });

    private static void AssertRepeats(Func<Task<string>> program)
    {
        List<string> results = [];
        Runs.Passing(async _ => results.Add(await program()));
        Runs.Passing(async _ => results.Add(await program()));
        Assert.Equal(results[0], results[1]);
    }

    private static class Named<T>
    {
        public static readonly Guid Id = Guid.NewGuid();
    }

    private sealed class Order
    {
        [Required]
        public string? Name { get; set; }
    }

    private sealed class Invoice
    {
        [Required]
        public string? Name { get; set; }
    }
}
