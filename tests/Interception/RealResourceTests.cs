using System.Diagnostics;
using System.IO.MemoryMappedFiles;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A run changes nothing real: each effect is simulated, or refused before it happens.</summary>
public sealed class RealResourceTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    private string Victim => Path.Join(_folder, "victim");

    [Theory]
    [InlineData("write")]
    [InlineData("append")]
    [InlineData("delete")]
    [InlineData("move")]
    [InlineData("delete on close")]
    [InlineData("delete the folder")]
    public void A_change_of_a_real_file_stays_in_its_run(string change)
    {
        File.WriteAllText(Victim, "before");
        Action act = change switch
        {
            "write" => () => File.WriteAllText(Victim, "after"),
            "append" => () => File.AppendAllText(Victim, "after"),
            "delete" => () => File.Delete(Victim),
            "move" => () => File.Move(Victim, $"{Victim}.moved"),
            "delete on close" => () => File.OpenHandle(Victim, options: FileOptions.DeleteOnClose).Dispose(),
            _ => () => Directory.Delete(_folder, recursive: true),
        };

        Runs.Passing(async _ =>
        {
            Assert.Equal("before", await File.ReadAllTextAsync(Victim));
            act();
            Assert.True(!File.Exists(Victim) || await File.ReadAllTextAsync(Victim) != "before");
        });

        Assert.Equal([Victim], Directory.GetFiles(_folder));
        Assert.Equal("before", File.ReadAllText(Victim));
    }

    [Fact]
    public void A_real_database_keeps_its_rows()
    {
        using (SqliteConnection real = Databases.Open(Victim))
        {
            real.Execute("CREATE TABLE t(x); INSERT INTO t VALUES (1), (2)");
        }

        Runs.Passing(_ =>
        {
            using SqliteConnection simulated = Databases.Open(Victim);
            Assert.Equal(1L, simulated.Execute("DELETE FROM t WHERE x = 1; SELECT COUNT(*) FROM t"));
            return Task.CompletedTask;
        });

        using SqliteConnection again = Databases.Open(Victim);
        Assert.Equal(2L, again.Execute("SELECT COUNT(*) FROM t"));
    }

    [Fact]
    public void A_file_that_was_open_before_the_run_cannot_be_written()
    {
        using var file = new FileStream(Victim, FileMode.Create, FileAccess.Write, FileShare.Read, bufferSize: 0);

        AssertRefused("changes the real file", () => file.WriteByte(1));
        Assert.Equal(0, new FileInfo(Victim).Length);
    }

    [Fact]
    public void The_buffers_and_views_of_such_a_file_cannot_be_written()
    {
        File.WriteAllText(Victim, "before");
        using (var file = new FileStream(Victim, FileMode.Open))
        using (var writer = new StreamWriter(file))
        using (var mapped = MemoryMappedFile.CreateFromFile(file, null, 0, default, HandleInheritability.None, leaveOpen: true))
        using (MemoryMappedViewAccessor view = mapped.CreateViewAccessor())
        {
            AssertRefused("changes the real file", () => file.WriteByte(1));
            AssertRefused("changes the real file", () => writer.Write('x'));
            AssertRefused("mapped outside the run", () => view.Write(0, 1));
            AssertRefused("mapped outside the run", () => mapped.CreateViewStream().Dispose());
        }

        Assert.Equal("before", File.ReadAllText(Victim));
    }

    [Fact]
    public void A_socket_that_was_open_before_the_run_cannot_be_used()
    {
        using var socket = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        socket.Connect((IPEndPoint)socket.Client.LocalEndPoint!);

        AssertRefused("opened outside the run", () => socket.Send([1]));
        Assert.Equal(0, socket.Available);
    }

    [Fact]
    public void A_connection_of_SQLite_from_before_the_run_cannot_be_used()
    {
        using SqliteConnection real = Databases.Open(Victim);

        AssertRefused("opened outside the run", () =>
        {
            using SqliteConnection own = Databases.Open(":memory:");
            real.Execute("CREATE TABLE t(x)");
        });
    }

    [Fact]
    public void A_setting_of_the_process_stays_in_its_run()
    {
        Runs.Passing(_ =>
        {
            AppContext.SetData(_folder, "changed");
            Trace.Listeners.Add(new TextWriterTraceListener(Victim, name: _folder));
            Assert.Equal("changed", AppContext.GetData(_folder));
            return Task.CompletedTask;
        });

        Assert.Null(AppContext.GetData(_folder));
        Assert.Null(Trace.Listeners[_folder]);
    }

    [Fact]
    public void A_child_process_is_refused() =>
        AssertRefused("starts a real process", () => Process.Start(Environment.ProcessPath!, "--help").Dispose());

    [Fact]
    public void A_native_call_is_refused()
    {
        File.WriteAllText(Victim, "before");

        AssertRefused("native function unlink", () => _ = Unlink([.. System.Text.Encoding.UTF8.GetBytes(Victim), 0]));
        Assert.True(File.Exists(Victim));
    }

    [Fact]
    public void A_native_library_is_missing_for_code_that_can_do_without_it() => Runs.Passing(static _ =>
    {
        try
        {
            return Task.FromException(new InvalidOperationException($"the call has returned {Unlink([0])}"));
        }
        catch (DllNotFoundException)
        {
            return Task.CompletedTask;
        }
    });

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    // The code catches the refusal, which must not hide it.
    private static void AssertRefused(string report, Action call)
    {
        Violation violation = Runs.Failing(_ => Task.FromResult(Record.Exception(call)));

        Assert.Equal("nondeterminism.escape", violation.Name);
        Assert.Matches($@"{report}.*\b\w+\.cs:\d+ ", violation.Message);
    }

    [DllImport("libc", EntryPoint = "unlink")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Unlink(byte[] path);
}
