using System.ComponentModel;
using System.Data.Common;
using System.Diagnostics;
using System.Net;
using System.Runtime.Caching;
using System.Runtime.ExceptionServices;
using System.Runtime.Loader;
using System.Text;
using Microsoft.Data.Sqlite;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A simulated process has its own identity, exit and registries.</summary>
public sealed class ProcessTests
{
    [Fact]
    public void The_installed_runtime_is_told_from_its_patched_copy() =>
        Assert.True(File.Exists(Path.Join(DotNetCode.Root, OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet")), DotNetCode.Folder);

    [Fact]
    public void A_restart_gives_another_ID_and_a_new_start_time() => Runs.Passing(static async (world, _) =>
    {
        List<int> ids = [];
        Machine server = world.AddMachine("server", new());
        server.Boot((_, stop) =>
        {
            using var self = Process.GetCurrentProcess();
            Assert.Equal((Environment.ProcessId, DateTime.Now, false), (self.Id, self.StartTime, self.HasExited));
            Assert.Equal([self.Id], Process.GetProcessesByName(self.ProcessName).Select(static one => one.Id));
            Assert.All(ids, static id => Assert.Throws<ArgumentException>(() => Process.GetProcessById(id)));
            Assert.Equal((self.WorkingSet64, true), (self.PeakPagedMemorySize64, File.Exists(self.MainModule?.FileName)));
            Assert.False(self.WaitForExit(0));
            ids.Add(self.Id);
            return Task.Delay(Timeout.Infinite, stop);
        });
        await Task.Delay(1000);
        server.Crash();
        server.Restart();
        await Task.Delay(1000);
        Assert.Equal(2, ids.Distinct().Count());
    });

    [Fact]
    public void Machines_that_boot_together_read_other_times_and_still_interleave()
    {
        HashSet<string> orders = [];
        for (ulong seed = 1; seed <= 20; seed++)
        {
            (HashSet<long> ticks, StringBuilder order) = ([], new());
            Runs.Passing((world, _) => Task.WhenAll("ab".Select(name => world.AddMachine($"{name}", new()).Boot(async (_, _) =>
            {
                Assert.True(ticks.Add(DateTime.UtcNow.Ticks));
                order.Append(name);
                await Task.Yield();
                order.Append(name);
            }).Exited)), seed);
            orders.Add($"{order}");
        }

        Assert.Contains(orders, static order => order[0] != order[1]);
    }

    [Theory]
    [InlineData("return", "unloading exit", ProcessExitKind.Returned)]
    [InlineData("exit", "unloading exit", ProcessExitKind.Returned)]
    [InlineData("exit code", "unloading exit", ProcessExitKind.Failed)]
    [InlineData("throw", "unhandled", ProcessExitKind.Failed)]
    [InlineData("throw on a thread", "unhandled", ProcessExitKind.Failed)]
    [InlineData("fail fast", "", ProcessExitKind.Failed)]
    [InlineData("kill", "", ProcessExitKind.Crashed)]
    public void The_end_of_a_process_calls_its_handlers(string end, string calls, ProcessExitKind kind) => Runs.Passing(async (world, _) =>
    {
        List<string> called = [];
        Machine server = world.AddMachine("server", new());
        server.ExpectsFailure = static _ => true;
        ProcessExit exit = await server.Boot((_, _) =>
        {
            // A handler may block, as one does that flushes a log.
            void Note(string call)
            {
                Thread.Sleep(10);
                called.Add(call);
            }

            void Removed(object? sender, EventArgs arguments) => Note("removed");
            AppDomain.CurrentDomain.ProcessExit += (_, _) => Note("exit");
            AppDomain.CurrentDomain.ProcessExit += Removed;
            AppDomain.CurrentDomain.ProcessExit -= Removed;
            AppDomain.CurrentDomain.UnhandledException += (_, _) => Note("unhandled");
            AssemblyLoadContext.Default.Unloading += _ => Note("unloading");
            End(end);
            return Task.CompletedTask;
        }).Exited;

        Assert.Equal((calls, kind, 0), (string.Join(' ', called), exit.Kind, Environment.ExitCode));
    });

    [Fact]
    public void A_process_can_survive_the_exceptions_of_its_threads() => InTwoRuns(static () =>
    {
        using var handled = new CountdownEvent(2);
        ExceptionHandling.SetUnhandledExceptionHandler(_ => handled.Signal() || true);
        ThreadPool.QueueUserWorkItem(static _ => End("throw"));
        End("throw on a thread");
        handled.Wait();
    });

    [Fact]
    public void A_process_has_no_terminal() => InTwoRuns(static () =>
    {
        Console.SetCursorPosition(3, 4);
        Assert.Equal((80, 0), (Console.WindowWidth, Console.CursorLeft));
        Assert.Throws<InvalidOperationException>(static () => Console.KeyAvailable);
    });

    [Fact]
    public void A_package_of_DotNet_has_static_fields_for_each_process() =>
        InTwoRuns(static () => Assert.True(MemoryCache.Default.Add("key", "value", DateTimeOffset.MaxValue)));

    [Fact]
    public void A_provider_of_encodings_belongs_to_its_process() => InTwoRuns(static () =>
    {
        Assert.Throws<ArgumentException>(static () => Encoding.GetEncoding("windows-1252"));
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        Assert.Equal([0x80], Encoding.GetEncoding("windows-1252").GetBytes("€"));
        Encoding strict = Encoding.GetEncoding(1252, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
        Assert.Equal([0x80], strict.GetBytes("€"));
        Assert.Contains(Encoding.GetEncodings(), static one => one.CodePage == 1252);
    });

    [Fact]
    public void Parsers_converters_factories_and_slots_belong_to_their_process() => InTwoRuns(static () =>
    {
        Assert.Equal(-1, new Uri("shop://host").Port);
        UriParser.Register(new HttpStyleUriParser(), "shop", defaultPort: 81);
        Assert.Equal(81, new Uri("shop://host").Port);
        Assert.Throws<InvalidOperationException>(static () => UriParser.Register(new HttpStyleUriParser(), "shop", defaultPort: 82));

        Assert.IsNotType<GuidConverter>(TypeDescriptor.GetConverter(typeof(ProcessTests)));
        TypeDescriptor.AddAttributes(typeof(ProcessTests), new TypeConverterAttribute(typeof(GuidConverter)));
        Assert.IsType<GuidConverter>(TypeDescriptor.GetConverter(typeof(ProcessTests)));

        Assert.Empty(DbProviderFactories.GetProviderInvariantNames());
        DbProviderFactories.RegisterFactory("shop", SqliteFactory.Instance);
        Assert.Same(SqliteFactory.Instance, DbProviderFactories.GetFactory("shop"));

        Assert.Same(Thread.AllocateNamedDataSlot("shop"), Thread.GetNamedDataSlot("shop"));
    });

    [Fact]
    [LinuxOnly("the HttpListener of Windows is a driver")]
    public void An_HttpListener_starts_again_after_a_crash() => Runs.Passing(static async (world, _) =>
    {
        Machine server = world.AddMachine("server", new());
        server.Boot(static async (_, _) =>
        {
            using var listener = new HttpListener { Prefixes = { "http://*:8080/" } };
            listener.Start();
            (await listener.GetContextAsync()).Response.Close("hello"u8.ToArray(), willBlock: false);
            await listener.GetContextAsync();
        });
        await Task.Delay(1000);
        server.Crash();
        server.Restart();
        await Task.Delay(1000);
        using var http = new HttpClient();
        Assert.Equal("hello", await http.GetStringAsync("http://server:8080/"));
    });

    [Fact]
    public void A_second_exit_waits_for_the_handlers_of_the_first() => Runs.Passing(static async (world, _) =>
    {
        bool isFlushed = false;
        await world.AddMachine("server", new()).Boot((_, _) =>
        {
            var exiting = new TaskCompletionSource();
            AppDomain.CurrentDomain.ProcessExit += (_, _) =>
            {
                exiting.SetResult();
                Thread.Sleep(10);
                isFlushed = true;
            };
            new Thread(static () => End("exit")).Start();
            return exiting.Task.ContinueWith(static _ => { }, TaskScheduler.Default);
        }).Exited;

        Assert.True(isFlushed);
    });

    [Fact]
    public void A_requested_collection_breaks_only_the_weak_references_of_its_process() => Runs.Passing(static async (world, _) =>
    {
        static Task<WeakReference> ReferAsync() =>
            Task.Run(static async () => new WeakReference(await Task.Run(static () => new object())));
        WeakReference ofScenario = await ReferAsync();
        await world.AddMachine("server", new()).Boot(static async (_, stop) =>
        {
            object kept = new();
            (WeakReference toKept, WeakReference toDropped) = (new(kept), await ReferAsync());
            await Task.Delay(1, stop);
            GC.Collect();
            Assert.Equal((kept, null), (toKept.Target, toDropped.Target));
        }).Exited;
        Assert.True(ofScenario.IsAlive);
    });

    [Fact]
    public void A_weak_reference_keeps_a_target_that_is_set_later() => Runs.Passing(static _ =>
    {
        var weak = new WeakReference<object>(string.Empty);
        var setter = new Thread(() => weak.SetTarget(new object()));
        setter.Start();
        setter.Join();
        using (PatchedRuntime.Use(null))
        {
            GC.Collect();
        }

        Assert.True(weak.TryGetTarget(out object? _));
        return Task.CompletedTask;
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Some_runs_collect_a_timer_that_nothing_refers_to(bool isKept)
    {
        IEnumerable<bool> isComplete = Enumerable.Range(1, 20).Select(seed =>
        {
            int beats = 0;
            Runs.Passing(async (world, harness) =>
            {
                world.AddMachine("server", new()).Boot(async (platform, stop) =>
                {
                    using Timer? kept = isKept ? new Timer(_ => beats++, null, 0, 100) : null;
                    if (!isKept)
                    {
                        _ = new Timer(_ => beats++, null, 0, 100);
                    }

                    await Task.Delay(Timeout.Infinite, stop);
                });
                await Task.Delay(3050);
            }, (ulong)seed);
            return beats == 31;
        });

        Assert.Equal(isKept ? [true] : [false, true], isComplete.Distinct().Order());
    }

    private static void InTwoRuns(Action program) => Array.ForEach([1UL, 2UL], seed => Runs.Passing(async (world, _) =>
    {
        var done = new TaskCompletionSource();
        world.AddMachine("server", new()).Boot((_, stop) =>
        {
            program();
            done.SetResult();
            return Task.Delay(Timeout.Infinite, stop);
        });
        await done.Task;
    }, seed));

    private static void End(string how)
    {
        switch (how)
        {
            case "exit":
                Environment.Exit(0);
                break;
            case "exit code":
                Environment.ExitCode = Environment.ExitCode + 3;
                break;
            case "throw":
                throw new IOException();
            case "throw on a thread":
                var thread = new Thread(static () => End("throw"));
                thread.Start();
                thread.Join();
                break;
            case "fail fast":
                Environment.FailFast(how);
                break;
            case "kill":
                Process.GetCurrentProcess().Kill();
                break;
        }
    }
}
