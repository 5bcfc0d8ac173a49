using System.Runtime.CompilerServices;
using SimGraph.Coyote;
using Xunit;

#pragma warning disable CA1810, VSTHRD002, RS0030 // The static constructors that wait are the subject.

namespace SimGraph.Tests.CoyotePackage;

/// <summary>A static constructor runs again in each schedule, unless its class has a field whose address is fixed.</summary>
public sealed class StaticConstructorTests
{
    [Fact]
    public void A_thread_waits_for_the_static_constructor_that_another_runs() => HoldsForBoth(Sleeping.Read, Sleeping.Read);

    [Fact]
    public void A_thread_waits_for_the_initializer_of_a_generic_field() =>
        HoldsForBoth(static () => Loaded<string>.Value, static () => Loaded<string>.Value);

    [Fact]
    public void Two_static_constructors_may_need_each_other() => HoldsForBoth(static () => Hen.Value, static () => Egg.Value);

    [Fact]
    public void A_thread_may_poll_while_a_static_constructor_waits()
    {
        CoyoteTest.Run(
            static async _ =>
            {
                int value = 0;
                Task loader = Task.Run(() => value = Polled.Value);
                while (Volatile.Read(ref value) == 0)
                {
                    Thread.SpinWait(1);
                }

                await loader;
            },
            Failures.Few with { Schedules = 2 });
    }

    [Fact]
    public void A_static_constructor_that_waits_for_a_user_of_its_class_is_a_deadlock() => Assert.Contains(
        "Deadlock: a thread needs the class Stuck, whose static constructor waits",
        Failures.Of(static _ => Task.FromResult(Stuck.Read())), StringComparison.Ordinal);

    [Fact]
    public void Reflection_waits_for_a_static_constructor()
    {
        static int Read() => (int)typeof(Loaded<int>).GetField(nameof(Loaded<>.Value))!.GetValue(null)!;

        HoldsForBoth(Read, Read);
    }

    [Fact]
    public void Each_schedule_begins_with_new_static_fields() =>
        CoyoteTest.Run(static _ => Task.Run(static () => Assert.Equal(1, ++Counted.Value)), Failures.Few);

    [Fact]
    public void A_static_constructor_that_waits_is_refused_if_reflection_needs_its_class()
    {
        static object? Read() => typeof(Reflected).GetField(nameof(Reflected.Value))!.GetValue(null);

        Assert.Contains(
            "a static constructor waits", Failures.Of(static _ => Task.WhenAll(Task.Run(Read), Task.Run(Read))), StringComparison.Ordinal);
    }

    [Fact]
    public void A_static_constructor_finishes_after_the_test_has_returned()
    {
        CoyoteTest.Run(static _ => StartInBackgroundAsync(static () => Loaded<byte>.Value), Failures.Few with { Accept = ["thread of *"] });
        Assert.Equal(1, Loaded<byte>.Value);
    }

    [Fact]
    public void A_static_constructor_that_cannot_finish_after_the_test_is_refused() => Assert.Contains(
        "The static constructor of Endless still waits",
        Failures.Of(static _ => StartInBackgroundAsync(static () => Endless.Value)), StringComparison.Ordinal);

    private static Task StartInBackgroundAsync(Func<int> read)
    {
        new Thread(() => read()) { IsBackground = true }.Start();
        return Task.Delay(1);
    }

    private static void HoldsForBoth(Func<int> first, Func<int> second) => CoyoteTest.Run(
        async _ => Assert.Equal(2, (await Task.WhenAll(Task.Run(first), Task.Run(second))).Sum()), Failures.Few);

    private static int Load()
    {
        Task.Delay(10).Wait();
        return 1;
    }

    private static class Sleeping
    {
        private static readonly int Value;

        static Sleeping() => Value = Load();

        internal static int Read() => Value;
    }

    private static class Loaded<T>
    {
        public static readonly int Value = Task.Run(Load).Result;
    }

    private static class Reflected
    {
        [FixedAddressValueType]
        public static readonly int Value = Task.Run(Load).Result;
    }

    private static class Counted
    {
        internal static int Value { get; set; }
    }

    private static class Polled
    {
        internal static readonly int Value = Load();
    }

    private static class Endless
    {
        [FixedAddressValueType]
        internal static readonly int Value = new TaskCompletionSource<int>().Task.Result;
    }

    private static class Hen
    {
        internal static readonly int Value;

        static Hen() => Value = Load() | Egg.Value;
    }

    private static class Egg
    {
        internal static readonly int Value;

        static Egg() => Value = Load() | Hen.Value;
    }

    private static class Stuck
    {
        private static readonly int Value;

        static Stuck() => Value = Task.Run(Read).Result;

        internal static int Read() => Value;
    }
}
