using System.Buffers;
using System.Diagnostics;
using System.IO.Compression;
using System.IO.MemoryMappedFiles;
using System.IO.Pipelines;
using System.IO.Pipes;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Xml;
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
    [LinuxOnly("other systems need a privilege for a link")]
    public void A_real_link_leads_to_the_copy_of_its_target()
    {
        string link = Path.Join(_folder, "link");
        File.WriteAllText(Victim, "before");
        File.CreateSymbolicLink(link, "victim");

        Runs.Passing(async _ =>
        {
            await File.WriteAllTextAsync(link, "after");
            Assert.Equal(("victim", "after"), (new FileInfo(link).LinkTarget, await File.ReadAllTextAsync(Victim)));
            File.Delete(link);
            Assert.Equal([Victim], Directory.GetFiles(_folder));
        });

        Assert.Equal("before", File.ReadAllText(link));
    }

    [Fact]
    public void A_real_file_that_the_run_reads_has_the_errors_of_such_a_handle()
    {
        File.WriteAllText(Victim, "before");

        Runs.Passing(async _ =>
        {
            await using FileStream file = File.OpenRead(Victim);
            RandomAccess.FlushToDisk(file.SafeFileHandle);
            Assert.Throws<UnauthorizedAccessException>(() => RandomAccess.Write(file.SafeFileHandle, "after"u8, 0));
        });
    }

    [Fact]
    [LinuxOnly("on other systems the run opens the file as .NET does")]
    public void A_real_file_that_a_run_leaves_open_has_no_lock()
    {
        File.WriteAllText(Victim, "before");
        FileStream? left = null;

        Runs.Passing(_ => Task.FromResult(left = File.OpenRead(Victim)));

        using (left)
        {
            File.Open(Victim, FileMode.Open, FileAccess.Write, FileShare.None).Dispose();
        }
    }

    [Fact]
    [LinuxOnly("the pipe is made by the C library")]
    public void A_real_pipe_cannot_be_opened_but_its_name_can_be_deleted()
    {
        Assert.Equal(0, MakePipe([.. System.Text.Encoding.UTF8.GetBytes(Victim), 0], mode: 0b110_000_000));

        // With this writer, a mistaken opening does not block.
        using var writer = new FileStream(Victim, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        AssertRefused("real pipe", () => File.OpenRead(Victim).Dispose());
        AssertRefused("real pipe", () => File.AppendAllText(Victim, "after"));
        Runs.Passing(_ => Task.Run(() => File.Delete(Victim)));

        Assert.True(File.Exists(Victim));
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

    [Theory]
    [InlineData(MemoryMappedFileAccess.CopyOnWrite)]
    [InlineData(MemoryMappedFileAccess.ReadExecute)]
    public void A_map_cannot_extend_such_a_file(MemoryMappedFileAccess access)
    {
        using var file = new FileStream(Victim, FileMode.Create, FileAccess.ReadWrite, FileShare.Read, bufferSize: 0);

        AssertRefused(
            "changes the real file",
            () => MemoryMappedFile.CreateFromFile(file, null, capacity: 100, access, HandleInheritability.None, leaveOpen: true).Dispose());
        Assert.Equal(0, new FileInfo(Victim).Length);
    }

    [Theory]
    [InlineData("file")]
    [InlineData("text")]
    [InlineData("buffered")]
    [InlineData("gzip")]
    [InlineData("brotli")]
    [InlineData("json")]
    [InlineData("xml")]
    [InlineData("pipe")]
    [InlineData("own class")]
    public void A_buffer_in_front_of_such_a_file_cannot_be_written(string wrapper)
    {
        using var file = new FileStream(Victim, FileMode.Create);
        Action write = wrapper switch
        {
            "file" => () => file.WriteByte(1),
            "text" => Bind(new StreamWriter(new BufferedStream(file)), static text => text.Write('x')),
            "buffered" => Bind(new BinaryWriter(new BufferedStream(file)), static binary => binary.Write(1)),
            "gzip" => Bind(new GZipStream(file, CompressionMode.Compress), static zip => zip.WriteByte(1)),
            "brotli" => Bind(new BrotliStream(file, CompressionMode.Compress), static zip => zip.WriteByte(1)),
            "json" => Bind(new Utf8JsonWriter(file), static json => json.WriteCommentValue("x")),
            "xml" => Bind(XmlWriter.Create(file), static xml => xml.WriteStartElement("x")),
            "pipe" => Bind(PipeWriter.Create(file), static pipe => pipe.Write<byte>([1])),
            _ => Bind(new Sink(file), static sink => sink.Write(1)),
        };

        // The first write may pass a header on at once.
        write();
        AssertRefused("changes the real file", write);
    }

    [Fact]
    public void A_buffer_in_front_of_a_real_socket_or_pipe_cannot_be_written()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new TcpClient();
        client.Connect((IPEndPoint)listener.LocalEndpoint);
        using var pipe = new AnonymousPipeServerStream(PipeDirection.Out);

        AssertRefused("socket that was opened outside", Bind(new StreamWriter(client.GetStream()), static text => text.Write('x')));
        AssertRefused("pipe that was opened outside", Bind(new StreamWriter(pipe), static text => text.Write('x')));
    }

    [Fact]
    public void A_buffer_in_front_of_memory_or_the_console_can_be_written()
    {
        using var memory = new MemoryStream();
        using var text = new StreamWriter(new BufferedStream(memory));
        using var console = new StreamWriter(Console.OpenStandardOutput());

        Runs.Passing(async _ =>
        {
            await text.WriteAsync('x');
            await console.WriteAsync(string.Empty);
        });

        text.Flush();
        Assert.Equal("x"u8, memory.ToArray());
    }

    [Fact]
    public void A_view_from_before_the_run_can_be_read_but_not_written()
    {
        File.WriteAllText(Victim, "before");
        using (var mapped = MemoryMappedFile.CreateFromFile(Victim))
        using (MemoryMappedViewAccessor view = mapped.CreateViewAccessor())
        using (MemoryMappedViewAccessor readOnly = mapped.CreateViewAccessor(0, 0, MemoryMappedFileAccess.Read))
        using (MemoryMappedViewStream stream = mapped.CreateViewStream())
        {
            SafeBuffer handle = view.SafeMemoryMappedViewHandle;
            AssertRefused("mapped outside the run", () => view.Write(0, 1));
            AssertRefused("mapped outside the run", () => stream.WriteByte(1));
            AssertRefused("mapped outside the run", () => mapped.CreateViewStream().Dispose());
            AssertRefused("mapped outside the run", () => handle.WriteSpan(0, "after"u8));
            AssertRefused("mapped outside the run", () => Marshal.WriteByte(handle.DangerousGetHandle(), 1));
            AssertRefused("mapped outside the run", Bind(new StreamWriter(stream), static text => text.Write('x')));
            Runs.Passing(_ =>
            {
                int ofPointer = Marshal.ReadByte(readOnly.SafeMemoryMappedViewHandle.DangerousGetHandle());
                Assert.Equal(['b', 'e', 'b', 'e'], [ofPointer, view.ReadByte(1), stream.ReadByte(), new StreamReader(stream).Read()]);
                return Task.CompletedTask;
            });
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

    private static Action Bind<T>(T outside, Action<T> write) => () => write(outside);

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

    [DllImport("libc", EntryPoint = "mkfifo")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int MakePipe(byte[] path, int mode);

    private sealed class Sink(Stream target)
    {
        private readonly List<byte> _pending = [];

        public void Write(byte value) => _pending.Add(value);

        public void Flush() => target.Write([.. _pending]);
    }
}
