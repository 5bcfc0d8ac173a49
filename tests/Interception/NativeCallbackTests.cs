using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using Microsoft.Data.Sqlite;
using SimGraph.Simulation.Kernel;
using SQLitePCL;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>Native code and the runtime call back into a run. An exception that left such a callback would abort the tests.</summary>
public sealed class NativeCallbackTests
{
    private const string Provider = "SQLitePCLRaw.provider.e_sqlite3";

    // The command simgraph loads a scenario like this.
    [Fact]
    public void A_load_context_finds_the_library_of_an_allowed_call()
    {
        Assembly provider = new PluginContext().LoadFromAssemblyPath(Path.Join(AppContext.BaseDirectory, $"{Provider}.dll"));
        var sqlite = (ISQLite3Provider)Activator.CreateInstance(provider.GetType("SQLitePCL.SQLite3Provider_e_sqlite3")!)!;

        Runs.Passing(_ => Task.FromResult(sqlite.sqlite3_libversion_number()));
    }

    [Fact]
    public void A_call_is_refused_while_the_runtime_looks_for_an_assembly()
    {
        var context = new AssemblyLoadContext(name: null);
        context.Resolving += static (_, _) => NativeLibrary.Load("e_sqlite3") == 0 ? null : null;

        Assert.Equal("nondeterminism.escape", Runs.Failing(_ => Task.FromResult(context.LoadFromAssemblyName(new("Missing")))).Name);
    }

    [Fact]
    public void A_process_can_crash_inside_a_collation() => CrashInside(static block =>
    {
        using SqliteConnection db = Databases.Open(":memory:");
        db.CreateCollation("slow", (_, _) => block());
        db.Execute("SELECT 'a' < 'b' COLLATE slow");
    });

    [Fact]
    public void A_process_can_crash_inside_a_hook() => CrashInside(static block =>
    {
        using SqliteConnection db = Databases.Open("/rows.db");
        raw.sqlite3_commit_hook(db.Handle, _ => block(), null);
        db.Execute("CREATE TABLE t(x)");
    });

    private static void CrashInside(Action<Func<int>> program) => Runs.Passing(async (world, _) =>
    {
        Machine machine = world.AddMachine("server", new MachineOptions());
        var inside = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        int Block()
        {
            inside.TrySetResult();
            Thread.Sleep(Timeout.Infinite);
            return 0;
        }

        machine.Boot((_, stop) => Task.Run(() => program(Block), stop));
        await inside.Task;
        machine.Crash();
    });

    private sealed class PluginContext : AssemblyLoadContext
    {
        private readonly AssemblyDependencyResolver _dependencies = new(typeof(PluginContext).Assembly.Location);

        protected override nint LoadUnmanagedDll(string unmanagedDllName) =>
            LoadUnmanagedDllFromPath(_dependencies.ResolveUnmanagedDllToPath(unmanagedDllName)!);
    }
}
