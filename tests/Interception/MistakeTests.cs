using System.Globalization;
using System.Runtime.CompilerServices;
using Microsoft.Data.Sqlite;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using Xunit;

#pragma warning disable CA1031 // Blocks that catch everything are the subject.

namespace SimGraph.Tests.Interception;

/// <summary>A mistake counts wherever it ends, and a call of a <see cref="StopTest"/> fails only for a reason.</summary>
public sealed class MistakeTests
{
    [Theory]
    [InlineData("null", "everything", "unhandled.NullReferenceException")]
    [InlineData("null", "all but one", "unhandled.NullReferenceException")]
    [InlineData("key", "everything", "unhandled.KeyNotFoundException")]
    [InlineData("empty", "everything", "unhandled.InvalidOperationException")]
    [InlineData("key", "by a test", null)]
    [InlineData("text", "everything", null)]
    [InlineData("date", "everything", null)]
    [InlineData("own", "everything", null)]
    public void A_mistake_is_handled_only_where_its_type_is_named(string mistake, string catches, string? expected)
    {
        void CatchEverything()
        {
            try
            {
                Make(mistake);
            }
            catch (Exception error) when (catches == "everything" || error is not OperationCanceledException)
            {
            }
        }

        void CatchAndTest()
        {
            try
            {
                Make(mistake);
            }
            catch (Exception error)
            {
                Assert.Equal(404, StatusOf(error));
            }
        }

        Assert.Equal(expected, Runs.Of(_ => Task.Run(catches == "by a test" ? CatchAndTest : CatchEverything)).Violation?.Name);
    }

    [Theory]
    [InlineData(nameof(WrapAsync), false)]
    [InlineData(nameof(AnswerAsync), false)]
    [InlineData(nameof(CatchFirstOfTwoAsync), false)]
    [InlineData(nameof(CatchElsewhereAsync), true)]
    [InlineData(nameof(LogInContinuationAsync), true)]
    public void Only_the_block_that_gets_a_mistake_can_name_it(string how, bool fails) => Assert.Equal(
        fails ? "unhandled.KeyNotFoundException" : null,
        Runs.Of(_ => Record.ExceptionAsync(how switch
        {
            nameof(WrapAsync) => WrapAsync,
            nameof(AnswerAsync) => AnswerAsync,
            nameof(CatchFirstOfTwoAsync) => CatchFirstOfTwoAsync,
            nameof(CatchElsewhereAsync) => CatchElsewhereAsync,
            _ => LogInContinuationAsync,
        }).AsTask()).Violation?.Name);

    [Theory]
    [InlineData("loop", "unhandled.InvalidDataException")]
    [InlineData("parallel", "unhandled.InvalidDataException")]
    [InlineData("timeout", "unhandled.TaskCanceledException")]
    [InlineData("list", null)]
    [InlineData("once", null)]
    public void A_worker_that_has_died_is_reported_while_its_process_runs(string work, string? expected)
    {
        RunResult result = Runs.Of((world, _) =>
        {
            world.AddMachine("server", new()).Boot(async (_, stop) =>
            {
                Task kept = work switch
                {
                    "loop" => RepeatAsync(FailLaterAsync),
                    "parallel" => Parallel.ForEachAsync([1], stop, static async (_, _) => await FailLaterAsync()),
                    "timeout" => RepeatAsync(TimeOutAsync),
                    "list" => VisitAsync([1, 2]),
                    _ => FailLaterAsync(),
                };
                await Task.Delay(Timeout.Infinite, stop);
                await kept;
            });
            return Task.Delay(5000);
        });

        Assert.Equal(expected, result.Violation?.Name);
        Assert.Equal(expected is null, RunFindings.Describe(result.Counters).Contains("InvalidData", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("empty", true)]
    [InlineData("own", false)]
    public void A_call_may_be_refused_only_on_purpose(string mistake, bool fails) => Assert.Equal(fails, FailureOf(plans: 10, store =>
    {
        Make(store.Position++ % 2 == 0 ? "none" : mistake);
        return Task.CompletedTask;
    })?.Contains("unhandled.InvalidOperationException", StringComparison.Ordinal) ?? false);

    [Theory]
    [InlineData("insert into notes values (1)", false)]
    [InlineData("insert into nothing values (1)", true)]
    public void Only_a_fault_explains_the_exception_of_a_store(string statement, bool fails) => Assert.Equal(
        fails,
        FailureOf(plans: 40, async _ =>
        {
            using var connection = new SqliteConnection("Data Source=notes.db;Pooling=False");
            await connection.OpenAsync();
#pragma warning disable CA2100 // The statements are constants.
            using var command = new SqliteCommand($"create table if not exists notes (n); {statement}", connection);
#pragma warning restore CA2100
            await command.ExecuteNonQueryAsync();
        }) is not null);

    [Fact]
    public void A_call_that_waits_for_the_disk_during_the_stop_is_no_job_of_the_component() => VerdictOnly.Run(
        plans: 40, static () => StopTest.Run(static _ => new Notes(), new() { Call = static (notes, _) => notes.AddAsync() }));

    private static string? FailureOf(int plans, Func<MemoryStream, Task> call) => Record.Exception(() => VerdictOnly.Run(
        plans,
        () => StopTest.Run(static _ => new MemoryStream(), new()
        {
            Call = (store, _) => call(store),
            Stop = static (_, _) => Task.CompletedTask,
            RunTime = TimeSpan.FromMilliseconds(200),
        })))?.Message;

    private static int StatusOf(Exception error) => error is KeyNotFoundException ? 404 : 500;

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Make(string mistake, string? missing = null) => GC.KeepAlive(mistake switch
    {
        "null" => missing!.Length,
        "key" => new Dictionary<int, int>()[1],
        "empty" => new Queue<int>().Dequeue(),
        "text" => int.Parse(mistake, CultureInfo.InvariantCulture),
        "date" => new DateOnly(2027, 2, 30).Day,
        "own" => throw new InvalidOperationException("the queue is full"),
        _ => 0,
    });

    private static async Task FailLaterAsync()
    {
        await Task.Delay(100);
        throw new InvalidDataException();
    }

    private static async Task TimeOutAsync()
    {
        await Task.Delay(100);
        throw new TaskCanceledException("as from HttpClient", new TimeoutException());
    }

    private static async Task RepeatAsync(Func<Task> step)
    {
        while (true)
        {
            await step();
        }
    }

    private static async Task VisitAsync(List<int> items)
    {
        foreach (int _ in items)
        {
            await FailLaterAsync();
        }
    }

    private static async Task MissKeyAsync()
    {
        await Task.Delay(100);
        Make("key");
    }

    private static async Task WrapAsync()
    {
        void Find()
        {
            try
            {
                Make("key");
            }
            catch (KeyNotFoundException error)
            {
                throw new InvalidDataException("no such order", error);
            }
        }

        try
        {
            Find();
        }
        catch (InvalidDataException)
        {
            await Task.Yield();
        }
    }

    private static async Task AnswerAsync()
    {
        static async Task SendAsync(Exception error) => await Task.Delay(error is KeyNotFoundException ? 1 : 2);
        try
        {
            await MissKeyAsync();
        }
        catch (Exception error)
        {
            await SendAsync(error);
        }
    }

    private static async Task CatchFirstOfTwoAsync()
    {
        try
        {
            await Task.WhenAll(MissKeyAsync(), MissKeyAsync());
        }
        catch (KeyNotFoundException)
        {
        }
    }

    private static async Task CatchElsewhereAsync()
    {
        try
        {
            await Task.Yield();
        }
        catch (KeyNotFoundException)
        {
            return;
        }

        try
        {
            await MissKeyAsync();
        }
        catch (Exception)
        {
        }
    }

    private static Task LogInContinuationAsync() =>
        MissKeyAsync().ContinueWith(static task => GC.KeepAlive(task.Exception), TaskScheduler.Default);

    private sealed class Notes : IAsyncDisposable
    {
        private readonly string _settings = "Data Source=notes.db;Pooling=False";

        public async Task AddAsync()
        {
            using var connection = new SqliteConnection(_settings);
            await connection.OpenAsync();
        }

        public ValueTask DisposeAsync() => default;
    }
}
