using System.IO.MemoryMappedFiles;
using Microsoft.Win32.SafeHandles;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Programs that use files and threads.</summary>
internal static class LocalPrograms
{
    public static async Task FilesAsync(Transcript notes)
    {
        (string path, string other) = (notes.PathOf("a"), notes.PathOf("b"));
        notes.Try(() => File.OpenRead(path).Dispose());
        notes.Try(() => File.Create(notes.PathOf("missing/a")).Dispose());
        await using (var file = new FileStream(path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.None, 0, useAsync: true))
        {
            file.Position = 2;
            await file.WriteAsync("abc"u8.ToArray());
            notes.Note((file.Length, file.Position, await file.ReadAsync(new byte[4]), file.Position));
            notes.Try(() => File.OpenRead(path).Dispose());
            file.SetLength(4);
            notes.Note(file.Position);
        }

        notes.Try(() => File.Open(path, FileMode.CreateNew).Dispose());
        await File.AppendAllTextAsync(path, "d");
        notes.Note(Convert.ToHexString(await File.ReadAllBytesAsync(path)));
        File.Copy(path, other);
        notes.Try(() => File.Copy(path, other));
        notes.Try(() => File.Move(path, other));
        await using FileStream deleted = File.OpenRead(other);
        File.Replace(path, other, notes.PathOf("backup"));
        File.Delete(notes.PathOf("backup"));
        notes.Note((File.Exists(path), new FileInfo(other).Length, deleted.Seek(-1, SeekOrigin.End), deleted.ReadByte()));
        notes.Try(() => File.Delete(path));
        using (var mapped = MemoryMappedFile.CreateFromFile(other))
        using (MemoryMappedViewAccessor view = mapped.CreateViewAccessor())
        {
            view.Write(0, (byte)7);
        }

        await using FileStream exclusive = File.Open(other, FileMode.Open);
        notes.Note(exclusive.ReadByte());
        notes.Try(() => _ = new FileInfo(path).Length);
    }

    public static void Handles(Transcript notes)
    {
        using FileStream file = File.Create(notes.PathOf("handle"));
        file.Write("abc"u8);
        SafeFileHandle handle = file.SafeFileHandle;
        RandomAccess.FlushToDisk(handle);
        notes.Note((handle.Type, RandomAccess.GetLength(handle)));

        // A second stream begins at the position of the first.
        file.Position = 1;
        var second = new FileStream(file.SafeFileHandle, FileAccess.Read, bufferSize: 0);
        notes.Note((second.Position, second.ReadByte()));
        using (var mapped = MemoryMappedFile.CreateFromFile(file, null, 0, MemoryMappedFileAccess.Read, default, leaveOpen: true))
        using (MemoryMappedViewAccessor view = mapped.CreateViewAccessor(0, 0, MemoryMappedFileAccess.Read))
        {
            notes.Note(view.ReadByte(2));
        }

        second.Dispose();
        notes.Try(() => _ = handle.Type);
    }

    public static void Folders(Transcript notes)
    {
        (string top, string inner) = (notes.PathOf("top"), notes.PathOf("top/inner"));
        notes.Try(() => Directory.GetFiles(top));
        Directory.CreateDirectory(inner);
        File.WriteAllText(Path.Join(inner, "a.log"), "a");
        File.WriteAllText(Path.Join(top, "b.txt"), "b");
        notes.Note(string.Join(' ', Directory.GetFileSystemEntries(top, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)));
        notes.Note((Directory.GetFiles(top, "*.log", SearchOption.AllDirectories).Length, File.Exists(top), File.GetAttributes(top)));
        notes.Try(() => Directory.Delete(top));
        notes.Try(() => File.Delete(top));
        notes.Try(() => File.ReadAllText(top));
        notes.Try(() => Directory.CreateDirectory(Path.Join(top, "b.txt")));
        notes.Try(() => Directory.Move(inner, top));
        Directory.Move(inner, notes.PathOf("moved"));
        notes.Note((File.ReadAllText(notes.PathOf("moved/a.log")), Directory.Exists(inner)));
        Directory.Delete(top, recursive: true);
        notes.Try(() => Directory.Delete(top));
    }

    public static void Times(Transcript notes)
    {
        string folder = Directory.CreateDirectory(notes.PathOf("folder")).FullName;
        Directory.SetLastWriteTimeUtc(folder, DateTime.UnixEpoch);
        File.SetLastAccessTimeUtc($"{Directory.CreateSymbolicLink(notes.PathOf("link"), folder).FullName}/", DateTime.UnixEpoch);
        notes.Note((Directory.GetLastWriteTimeUtc(folder) == DateTime.UnixEpoch, Directory.GetLastAccessTimeUtc(folder)));
    }

    public static void Waits(Transcript notes)
    {
        using AutoResetEvent signal = new(initialState: true), never = new(initialState: false);
        using var semaphore = new Semaphore(1, 1);
        using var mutex = new Mutex();
        object gate = new();
        notes.Note((WaitHandle.WaitAll([signal, never], 1), WaitHandle.WaitAny([never, signal], 1), signal.WaitOne(1)));
        notes.Try(() => semaphore.Release());
        notes.Try(mutex.ReleaseMutex);
        notes.Try(() => Monitor.Pulse(gate));
        Start(() => mutex.WaitOne()).Join();
        notes.Try(() => mutex.WaitOne());
        mutex.ReleaseMutex();
        lock (gate)
        {
            Start(() => notes.Note(Monitor.TryEnter(gate, 1))).Join();
            notes.Note(Monitor.Wait(gate, 1));
            Thread pulser = Start(() =>
            {
                lock (gate)
                {
                    Monitor.Pulse(gate);
                }
            });
            notes.Note(Monitor.Wait(gate));
            pulser.Join();
        }

        Thread waiter = Start(() => notes.Try(() => never.WaitOne()));
        bool hasEnded = waiter.Join(1);
        waiter.Interrupt();
        waiter.Join();
        notes.Note((hasEnded, waiter.IsAlive));
        notes.Try(waiter.Start);
    }

    private static Thread Start(ThreadStart body)
    {
        var thread = new Thread(body);
        thread.Start();
        return thread;
    }
}
