using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Native;

namespace SimGraph.SystemCallCases;

/// <summary>Makes raw system calls, and prints their results.</summary>
internal static partial class Kernel
{
    /// <summary>Returns the result, or the negative errno.</summary>
    public static long Call(string name, params ReadOnlySpan<Argument> arguments)
    {
        Span<Argument> all = new Argument[6];
        arguments.CopyTo(all);
        int number = CallNames.NumberOf(name);
        long result = SystemCall(number, all[0].Value, all[1].Value, all[2].Value, all[3].Value, all[4].Value, all[5].Value);
        return result == -1 ? -Marshal.GetLastPInvokeError() : result;
    }

    /// <summary>Makes a call that only prepares a case, or whose result varies.</summary>
    public static long Must(string name, params ReadOnlySpan<Argument> arguments) => Call(name, arguments) is var result && result >= 0
        ? result
        : throw new InvalidOperationException($"{name} failed with errno {-result}");

    public static void Show<T>(T value, [CallerArgumentExpression(nameof(value))] string expression = "") =>
        Print(expression.Split('\n')[0] + " = " + value);

    public static void Print(string line)
    {
        byte[] bytes = Encoding.UTF8.GetBytes(line + "\n");
        Must("write", 1, bytes, bytes.Length);
    }

    public static long AddressOf(Argument argument) => argument.Value;

    public static long[] Longs(params long[] values) => values;

    public static int[] Ints(params int[] values) => values;

    public static long Write(long descriptor, string text) => Call("write", descriptor, text, text.Length);

    public static string Read(long descriptor, int count = 64) => Text(buffer => Call("read", descriptor, buffer, count));

    /// <summary>The bytes that a call has stored, or its negative errno.</summary>
    public static string Text(Func<byte[], long> call)
    {
        byte[] buffer = new byte[256];
        long count = call(buffer);
        return count < 0 ? $"{count}" : $"'{Encoding.UTF8.GetString(buffer, 0, (int)count).Replace('\0', '.')}'";
    }

    public static long Create(string path, string content = "")
    {
        long file = Must("open", path, ReadWrite | Creating, PlainMode);
        Must("pwrite64", file, content, content.Length, 0);
        return file;
    }

    public static (long Reader, long Writer) Pipe(int flags = 0)
    {
        int[] ends = new int[2];
        Must("pipe2", ends, flags);
        return (ends[0], ends[1]);
    }

    public static (long Left, long Right) SocketPair(int type = StreamType)
    {
        int[] ends = new int[2];
        Must("socketpair", Unix, type, 0, ends);
        return (ends[0], ends[1]);
    }

    /// <summary>The events that <c>poll</c> reports. By default it does not wait.</summary>
    public static long Poll(long descriptor, int events = Readable | Writable, int timeout = 0)
    {
        int[] entry = [(int)descriptor, events];
        Must("poll", entry, 1, timeout);
        return entry[1] >> 16;
    }

    public static void WaitFor(long descriptor, int events = Readable) => Poll(descriptor, events, timeout: -1);

    /// <summary>The integer that a call has stored, or its negative errno.</summary>
    public static long Number(Func<int[], long> call)
    {
        int[] value = [0];
        return call(value) is < 0 and var error ? error : value[0];
    }

    public static long Fork(Action child)
    {
        long process = Fork();
        if (process == 0)
        {
            try
            {
                child();
            }
            catch (InvalidOperationException failure)
            {
                Print($"!! {failure.Message}");
            }

            Call("exit_group", 0);
        }

        return process;
    }

    public static long StatusOf(long process, int options = 0) => Number(status => Call("wait4", process, status, options, 0));

    public static long[] SignalSet(int signal) => [1L << (signal - 1)];

    public static void Block(int signal) => Must("rt_sigprocmask", 0, SignalSet(signal), 0, 8);

    /// <summary>Calls the library's function, which adds the code that returns from a handler.</summary>
    public static void SetHandler(int signal, long handler, int flags = 0)
    {
        long[] action = new long[19];
        (action[0], action[17]) = (handler, flags);
        _ = SignalAction(signal, action, 0);
    }

    [LibraryImport("libc", EntryPoint = "syscall", SetLastError = true)]
    private static partial long SystemCall(long number, long first, long second, long third, long fourth, long fifth, long sixth);

    [LibraryImport("libc", EntryPoint = "fork")]
    private static partial int Fork();

    [LibraryImport("libc", EntryPoint = "sigaction")]
    private static partial int SignalAction(int signal, [In] long[] action, nint previous);
}
