using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>The text of an exception may come from code under test, which takes steps, waits and fails like any other.</summary>
public sealed class ExceptionTextTests
{
    public static TheoryData<string> Origins => ["function", "inner", "thread", "pool", "timer", "swallowed", "unobserved", "scope"];

    [Theory, MemberData(nameof(Origins))]
    public void A_report_has_the_text_however_many_steps_that_takes(string origin) => Assert.Matches(
        "(?s)message 2000.*stack 2000", Failures.Of(async platform =>
        {
            static ComputedException Create() => new(static () =>
            {
                int[] count = [0];
                while (count[0] < 2000)
                {
                    count[0]++;
                }

                return $"{count[0]}";
            });

            static void Throw() => throw Create();

            using var timer = new System.Timers.Timer(500) { AutoReset = false };
            timer.Elapsed += static (_, _) => Throw();
            await Task.Yield();
            Action start = origin switch
            {
                "function" => Throw,
                "inner" => static () => throw new IOException("outer", Create()),
                "thread" => new Thread(Throw).Start,
                "pool" => static () => ThreadPool.QueueUserWorkItem(static _ => Throw()),
                "timer" => static () => _ = new Timer(static _ => Throw(), null, 500, Timeout.Infinite),
                "swallowed" => timer.Start,
                "unobserved" => static () => _ = Task.Run(Throw),
                _ => () => new Runtime.Tasks.TaskScope(platform.Tasks, "scope").Run("task", static stop => Task.Run(Throw, stop)),
            };
            start();
            await Task.Delay(origin is "thread" or "pool" ? Timeout.Infinite : 5000);
        }));

    [Fact]
    public void A_text_may_wait_for_other_work() => Assert.Contains("message free", Failures.Of(static async _ =>
    {
        await Task.Yield();
        var late = new CancellationTokenSource(5000);
        throw new ComputedException(() => late.Token.WaitHandle.WaitOne() ? "free" : "held");
    }), StringComparison.Ordinal);

    [Fact]
    public void A_text_that_fails_leaves_the_type_and_the_line()
    {
        string report = Failures.Of(static _ => throw new ComputedException(static () => throw new FormatException()));
        string place = Failures.Above(1).Replace(":", ":line ", StringComparison.Ordinal);
        Assert.Matches($"(?s)ComputedException.*FormatException.*{place}", report);
    }

#pragma warning disable CA1032, CA1064, RCS1194 // Only these tests throw it.
    private sealed class ComputedException(Func<string> text) : Exception
    {
        public override string Message => $"message {text()}";

        public override string StackTrace => $"stack {text()}";
    }
#pragma warning restore CA1032, CA1064, RCS1194
}
