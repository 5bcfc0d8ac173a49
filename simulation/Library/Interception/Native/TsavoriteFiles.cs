using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Libraries;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>Gives the devices of Garnet in one process the files and threads of a run.</summary>
internal sealed unsafe class TsavoriteFiles : ITsavoriteProcess
{
    private readonly List<TsavoriteDevice?> _devices = [null];
    private readonly List<SafeFileHandle> _files = [];
    private readonly Dictionary<string, NativeAnswer> _functions;

    public TsavoriteFiles() => _functions = TsavoriteDevice.FunctionsOf(this)
        .SelectMany(static function => function.Names.Split(' '), static (function, name) => (name, new NativeAnswer(function.Call)))
        .ToDictionary();

    private static InterceptedRun Run => InterceptedRun.Current;

    /// <summary>Returns null if the function is not simulated.</summary>
    public NativeAnswer? Find(string function) => _functions.GetValueOrDefault(function);

    public int Add(TsavoriteDevice device)
    {
        _devices.Add(device);
        return _devices.Count - 1;
    }

    public TsavoriteDevice? Find(int handle) => _devices.ElementAtOrDefault(handle);

    public void Remove(int handle) => _devices[handle] = null;

    public int Open(string path, bool isDirect, int mode) => Try(() =>
    {
        _files.Add(NativeFiles.Open(path, OpenFlags.ReadWrite | OpenFlags.Create, mode));
        return _files.Count - 1;
    });

    public void Close(int file) => _files[file].Dispose();

    public int Read(int file, long target, int count, long offset) =>
        Try(() => RandomAccess.Read(_files[file], new Span<byte>((void*)target, count), offset));

    public int Write(int file, long source, int count, long offset) => Try(() =>
    {
        RandomAccess.Write(_files[file], new ReadOnlySpan<byte>((void*)source, count), offset);
        return count;
    });

    public long LengthOf(string path) => new FileInfo(path) is { Exists: true } file ? file.Length : 0;

    public int Delete(string path) => Try(() => NativeFiles.Delete(path) ? 0 : -ErrorNumber.NoSuchFile);

    public void Wait(Func<bool> isOver, int seconds, string subject) =>
        Run.Waits.Wait(subject, TimeSpan.FromSeconds(seconds), isOver, isOver, isInterruptible: false);

    public void Complete(long callback, long context, int error, long count) =>
        Run.Part<Marshalling>().Call((nint)callback, (nint)context, error, count);

    private static int Try(Func<int> call)
    {
        try
        {
            return call();
        }
        catch (Exception failure) when (NativeFiles.ErrorOf(failure) is { } errno)
        {
            return -errno;
        }
    }
}
