using System.Globalization;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix.Libraries;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>Converts the arguments of a P/Invoke to the numbers that a simulated function takes, and its result back.</summary>
internal sealed unsafe class Marshalling
{
    private const int ArgumentsMin = 8;

    private readonly Dictionary<nint, Delegate> _callbacks = [];

    /// <summary>The simulation of the call that the running thread is about to make.</summary>
    public NativeAnswer? Next { get; set; }

    private static InterceptedRun Run => InterceptedRun.Current;

    /// <summary>Returns 0 for an argument that is passed as a pointer to a copy.</summary>
    public static nint NumberOf(object? argument) => argument switch
    {
        SafeHandle handle => handle.DangerousGetHandle(),
        nint address => address,
        nuint size => (nint)size,
        ulong large => (nint)large,
        bool or sbyte or byte or short or ushort or int or uint or long or Enum =>
            (nint)Convert.ToInt64(argument, CultureInfo.InvariantCulture),
        _ => 0,
    };

    /// <summary>Calls <see cref="Next"/>.</summary>
    public object? Answer(string function, object?[] arguments, Type result)
    {
        (NativeAnswer answer, List<GCHandle> pinned) = (Next!, []);
        if (!(result.IsPrimitive || result.IsEnum || result == typeof(void) || result == typeof(SafeFileHandle)))
        {
            throw Run.Refuse($"calls the native function {function}, whose result is neither a number nor a SafeFileHandle");
        }

        Encoding encoding = function.EndsWith('W') ? Encoding.Unicode : Encoding.UTF8;
        object?[] copies = Array.ConvertAll(arguments, one => one switch
        {
            string text => encoding.GetBytes($"{text}\0"),
            StringBuilder text => encoding.GetBytes($"{text}".PadRight(text.Capacity + 1, '\0')),
            _ => one,
        });
        try
        {
            fixed (long* numbers = (long[])[.. copies.Select(one => (long)Pin(one, pinned)), .. new long[ArgumentsMin]])
            {
                long value = answer(new NativeArguments(numbers));
                foreach ((int index, object? argument) in arguments.Index())
                {
                    (argument as StringBuilder)?.Clear().Append(encoding.GetString((byte[])copies[index]!).Split('\0')[0]);
                }

                return ResultOf(value, result);
            }
        }
        finally
        {
            pinned.ForEach(static handle => handle.Free());
        }
    }

    /// <summary>Calls a function that a simulated one has received. A delegate is called directly, so exceptions can pass.</summary>
    public void Call(nint callback, nint first, int second, long third)
    {
        if (!_callbacks.TryGetValue(callback, out Delegate? managed))
        {
            ((delegate* unmanaged<nint, int, long, void>)callback)(first, second, third);
            return;
        }

        MethodInfo invoke = managed.GetType().GetMethod("Invoke")!;
        object?[] arguments =
            [.. invoke.GetParameters().Zip([first, second, third], static (one, value) => ResultOf(value, one.ParameterType))];
        invoke.Invoke(managed, BindingFlags.DoNotWrapExceptions, binder: null, arguments, CultureInfo.InvariantCulture);
    }

    private static object? ResultOf(long value, Type type) =>
        type == typeof(void) ? null
        : type == typeof(SafeFileHandle) ? Run.HandleOf((nint)value) ?? new SafeFileHandle((nint)value, ownsHandle: false)
        : type.IsEnum ? Enum.ToObject(type, value)
        : type == typeof(bool) ? value != 0
        : System.Runtime.CompilerServices.RuntimeHelpers.Box(ref *(byte*)&value, type.TypeHandle);

    private nint Pin(object? argument, List<GCHandle> pinned)
    {
        switch (argument)
        {
            case Array array when array.GetType().GetElementType()!.IsPrimitive:
                pinned.Add(GCHandle.Alloc(array, GCHandleType.Pinned));
                return pinned[^1].AddrOfPinnedObject();
            case Delegate callback:
                nint address = Marshal.GetFunctionPointerForDelegate(callback);
                _callbacks[address] = callback;
                return address;
            default:
                return NumberOf(argument);
        }
    }
}
