using System.Text;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.SystemCalls;
using SimGraph.Posix.Files;
using SimGraph.Posix.Libraries;

namespace SimGraph.Hosting.Guest.Runtime.Libc;

/// <summary>Gives the devices of Garnet the system calls of the calling process. The handle of a device is a descriptor.</summary>
internal sealed unsafe class TsavoriteProcess : ITsavoriteProcess
{
    public static IEnumerable<NativeFunction> Functions => TsavoriteDevice.FunctionsOf(new TsavoriteProcess())
        .Select(static function => new NativeFunction(function.Names, function.Parameters, (arguments, ref _) => function.Call(arguments)));

    public int Add(TsavoriteDevice device) => (int)Caller.Process!.Descriptors.Add(device);

    public TsavoriteDevice? Find(int handle) => Caller.Process!.Descriptors.Get<TsavoriteDevice>(handle);

    public void Remove(int handle) => Caller.Process!.Descriptors.Remove(handle, out _);

    public int Open(string path, bool isDirect, int mode)
    {
        bool real = false;
        fixed (byte* name = NameOf(path))
        {
            return LibcFiles.OpenFile(name, PalOpen.ReadWrite | LibcFiles.Create | (isDirect ? LibcFiles.Direct : 0), mode, ref real);
        }
    }

    public void Close(int file)
    {
        bool real = false;
        _ = FileHandlers.Close(file, ref real);
    }

    public int Read(int file, long target, int count, long offset)
    {
        bool real = false;
        return CountOrError(FileTransferHandlers.PRead(file, (byte*)target, count, offset, ref real));
    }

    public int Write(int file, long source, int count, long offset)
    {
        bool real = false;
        return CountOrError(FileTransferHandlers.PWrite(file, (byte*)source, count, offset, ref real));
    }

    public long LengthOf(string path)
    {
        bool real = false;
        FileStatus status = default;
        fixed (byte* name = NameOf(path))
        {
            return FileAttributeHandlers.Stat(name, &status, ref real) == 0 ? status.Size : 0;
        }
    }

    public int Delete(string path)
    {
        bool real = false;
        fixed (byte* name = NameOf(path))
        {
            return FileNameHandlers.Unlink(name, ref real);
        }
    }

    public void Wait(Func<bool> isOver, int seconds, string subject) => Caller.Threads.Wait(isOver, seconds * 1000, subject);

    public void Complete(long callback, long context, int error, long count) =>
        ((delegate* unmanaged<long, int, long, void>)callback)(context, error, count);

    private static byte[] NameOf(string path) => Encoding.UTF8.GetBytes($"{path}\0");

    private static int CountOrError(int count) => count < 0 ? -Caller.Error : count;
}
