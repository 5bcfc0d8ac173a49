using System.IO.MemoryMappedFiles;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;
using static System.IO.MemoryMappedFiles.MemoryMappedFileAccess;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>A file that grows and shrinks, with two handles, two maps and three views, which are closed in any order.</summary>
[SupportedOSPlatform("linux")]
internal sealed class MapSequence : TreeSequence
{
    private static readonly int[] Offsets = [0, 1, 99, 4095, 4096, 5000, 8192, 12_000];

    private readonly SafeFileHandle?[] _files = new SafeFileHandle?[2];
    private readonly MemoryMappedFile?[] _maps = new MemoryMappedFile?[2];
    private readonly (MemoryMappedViewAccessor Accessor, int Start)?[] _views = new (MemoryMappedViewAccessor, int)?[3];

    private string Data => Full("data");

    protected override void Execute()
    {
        File.WriteAllBytes(Data, [.. Enumerable.Repeat((byte)0xEE, Pick(0, 100, 4096, 6000))]);
        Open(0, FileAccess.ReadWrite, FileShare.ReadWrite);
        for (byte step = 1; step < 30; step++)
        {
            (int file, int map, int view, byte value) = (Random.Next(2), Random.Next(2), Random.Next(3), step);
            Action useMap = _maps[map] is null || Random.Next(3) == 0 ? () => Map(map, file) : () => UseMap(map, view);
            Action useView = _views[view] is null ? useMap : () => UseView(view, value);
            Pick(() => UseFile(file, value), useMap, useView, useView)();
            Ask("views", string.Empty, () => string.Join(' ', _views.Select(static view => view is var (accessor, start) && accessor.CanRead
                ? Convert.ToHexString([.. Inside(accessor, start).Select(at => accessor.ReadByte(at))]) : "-")));
        }

        IDisposable?[] all = [.. _files, .. _maps, .. _views.Select(static view => view?.Accessor)];
        Random.Shuffle(all);
        Array.ForEach(all, static one => one?.Dispose());
        Try("content", string.Empty, () => File.ReadAllBytes(Data) is var bytes
            ? (bytes.Length, Convert.ToHexString([.. Offsets.Where(at => at < bytes.Length).Select(at => bytes[at])])) : default);
    }

    private static int[] Inside(MemoryMappedViewAccessor view, int start) =>
        [.. Offsets.Select(at => at - start).Where(at => at >= 0 && at < view.Capacity)];

    private void Open(int slot, FileAccess access, FileShare share) => Try("Open", $"{slot} {access} {share}", () =>
    {
        Interlocked.Exchange(ref _files[slot], null)?.Dispose();
        _files[slot] = File.OpenHandle(Data, FileMode.Open, access, share);
    });

    private void UseFile(int slot, byte value)
    {
        if (_files[slot] is not { } file || Random.Next(8) == 0)
        {
            Open(slot, Pick(FileAccess.ReadWrite, FileAccess.ReadWrite, FileAccess.Read, FileAccess.Write),
                Random.Next(4) == 0 ? FileShare.None : FileShare.ReadWrite);
            return;
        }

        // A process that touches a view beyond the end of its file is killed. So the file shrinks only for a moment.
        (int at, byte[] bytes) = (Pick(Offsets), new byte[2]);
        Pick<Action>(
            () => Try("Write", $"{slot} {at} {value}", () => RandomAccess.Write(file, [value], at)),
            () => Try("WriteAsync", $"{slot} {at} {value}", () => Wait(RandomAccess.WriteAsync(file, new[] { value }, at).AsTask())),
            () => Try("Read", $"{slot} {at}", () => (RandomAccess.Read(file, bytes, at), Convert.ToHexString(bytes))),
            () => Try("Grow", $"{slot}", () => RandomAccess.SetLength(file, RandomAccess.GetLength(file) + 4096)),
            () => Try("Shrink and grow", $"{slot} {at}", () =>
            {
                long length = RandomAccess.GetLength(file);
                RandomAccess.SetLength(file, Math.Min(at, length));
                RandomAccess.SetLength(file, length);
            }),
            () => Try("Close", $"{slot}", () => Interlocked.Exchange(ref _files[slot], null)!.Dispose()))();
    }

    private void Map(int slot, int file)
    {
        int capacity = Pick(0, 0, 0, 5000, 16_384);
        MemoryMappedFileAccess access = Pick(ReadWrite, ReadWrite, ReadWrite, Read, CopyOnWrite);
        SafeFileHandle? handle = Pick(_files[file], _files[file], null);
        Try("Map", $"{slot} {(handle is null ? "path" : file)} {capacity} {access}", () =>
        {
            Interlocked.Exchange(ref _maps[slot], null)?.Dispose();
            _maps[slot] = handle is null ? MemoryMappedFile.CreateFromFile(Data, FileMode.Open, mapName: null, capacity, access)
                : MemoryMappedFile.CreateFromFile(handle, mapName: null, capacity, access, HandleInheritability.None, leaveOpen: true);
        });
    }

    private void UseMap(int slot, int view)
    {
        (int start, int size) = (Pick(0, 0, 0, 99, 4096, 5000), Pick(0, 0, 0, 10, 4096));
        MemoryMappedFileAccess access = Pick(ReadWrite, ReadWrite, ReadWrite, Read, Read, Write, CopyOnWrite);
        if (Random.Next(6) == 0)
        {
            Try("Unmap", $"{slot}", () => Interlocked.Exchange(ref _maps[slot], null)!.Dispose());
            return;
        }

        Try("View", $"{slot} {view} {start} {size} {access}", () =>
        {
            MemoryMappedViewAccessor created = _maps[slot]!.CreateViewAccessor(start, size, access);
            _views[view]?.Accessor.Dispose();
            _views[view] = (created, start);

            // Whether a private page shows later changes is unspecified, so such a view is closed at once.
            return (created.Capacity, created.PointerOffset, access == CopyOnWrite ? UseOnce(view) : null);
        });
    }

    private string UseOnce(int slot)
    {
        (MemoryMappedViewAccessor view, int start) = _views[slot]!.Value;
        _views[slot] = null;
        using (view)
        {
            byte[] seen = Array.ConvertAll(Inside(view, start), at => view.ReadByte(at));
            Array.ForEach(Inside(view, start), at => view.Write(at, byte.MaxValue));
            return Convert.ToHexString(seen);
        }
    }

    private void UseView(int slot, byte value)
    {
        (MemoryMappedViewAccessor view, int start) = _views[slot]!.Value;
        int at = Pick([0, .. Inside(view, start)]);
        Action write = () => Try("View.Write", $"{slot} {at} {value}", () => view.Write(at, value));
        Pick(write, write, write, () => Try("View.Flush", $"{slot}", view.Flush), () => Try("View.Dispose", $"{slot}", () =>
        {
            _views[slot] = null;
            view.Dispose();
        }))();
    }
}
