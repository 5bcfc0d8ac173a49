using System.Reflection;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Files;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.SystemCalls;
using SimGraph.Hosting.Patching;
using SimGraph.Posix;
using SimGraph.Posix.Libraries;

namespace SimGraph.Hosting.Guest.Runtime.Libc;

/// <summary>Receives the P/Invokes of a program's own assemblies. See <see cref="Rewriting.NativeCallStubs"/>.</summary>
internal static unsafe partial class NativeCalls
{
    public const int BadAddress = 14;

    // A token holds the function's number, and above it two bits for each parameter.
    private const int TokenNumberBits = 16;
    private const int Omitted = 0, PassedNarrow = 1, PassedWide = 2;

    /// <summary>Returns the delegate that simulates a call, or null if the call may reach the real library.</summary>
    /// <param name="library">The library as the P/Invoke names it.</param>
    /// <param name="name">The entry point.</param>
    /// <param name="declaration">See <see cref="NativeFunction.Accepts"/>.</param>
    /// <param name="original">The unchanged P/Invoke.</param>
    /// <param name="signature">The type of the delegate.</param>
    /// <param name="token">The first argument for the delegate.</param>
    public static object? ResolveNative(
        string library, string name, string declaration, RuntimeMethodHandle original, RuntimeTypeHandle signature, out int token)
    {
        token = 0;
        if (Caller.Process is not { AllowedCalls: var allowed, Assemblies.Sqlite: var sqlite } || sqlite.Provides(name))
        {
            return null;
        }

        // The real C library does not know the simulated descriptors, so allowing it affects only the functions that are not simulated.
        bool isAllowed = allowed.Count > 0 && (allowed.Contains(library) || allowed.Contains($"{library}!{name}"));
        if (NativeLibraries.Find(library, name) is { } number && (!isAllowed || NativeLibraries.NameOf(library) == NativeLibraries.C))
        {
            if (!NativeLibraries.Get(number).Accepts(declaration))
            {
                UnsupportedCalls.EndRun($"{library}!{name}", " with the parameters or the result that the program declares");
            }

            token = number;
            for (int i = 0; i < Math.Min(declaration.Length - 1, NativeFunction.ParametersMax); i++)
            {
                token |= (declaration[i + 1] == NativeFunction.Narrow ? PassedNarrow : PassedWide) << (TokenNumberBits + (2 * i));
            }

            delegate* unmanaged<int, long, long, long, long, long, long, long, long> target = &CallNative;
            return Marshal.GetDelegateForFunctionPointer((nint)target, Type.GetTypeFromHandle(signature)!);
        }

        if (!isAllowed)
        {
            // Programs probe for optional libraries. This throws the exception that they expect if the library or function is missing.
            Bind((MethodInfo)MethodBase.GetMethodFromHandle(original)!, library, name);
            if (!sqlite.Provides(name))
            {
                UnsupportedCalls.Refuse($"{library}!{name}");
            }
        }

        return null;
    }

    private static void Bind(MethodInfo call, string library, string name)
    {
        // Marshal.Prelink does not always load the library.
        // NativeLibrary.Load searches as a P/Invoke does, except that it omits the assembly's DllImportResolver.
        Assembly assembly = call.Module.Assembly;
        nint resolved = (nint)typeof(NativeLibrary).GetMethod(
            "LoadLibraryCallbackStub", BindingFlags.Static | BindingFlags.NonPublic,
            [typeof(string), typeof(Assembly), typeof(bool), typeof(uint)])!
            .Invoke(null, BindingFlags.DoNotWrapExceptions, null, [library, assembly, false, 0u], null)!;
        _ = NativeLibrary.GetExport(resolved != 0 ? resolved : NativeLibrary.Load(library, assembly, searchPath: null), name);
    }

    /// <summary>The caller may pass fewer or more arguments, which the C calling convention permits.</summary>
    [UnmanagedCallersOnly]
    private static long CallNative(int token, long a, long b, long c, long d, long e, long f, long g)
    {
        NativeFunction function = NativeLibraries.Get(token & ((1 << TokenNumberBits) - 1));
        long* values = stackalloc[] { a, b, c, d, e, f, g };
        for (int i = 0; i < NativeFunction.ParametersMax; i++)
        {
            int passed = (token >> (TokenNumberBits + (2 * i))) & 3;
            values[i] = passed == Omitted ? 0 : passed == PassedNarrow ? (uint)values[i] : values[i];
        }

        long result = ExecuteGuarded(function, values);

        // For DllImport, the runtime reads the real errno; for LibraryImport, the framework reads the simulated one.
        int error = Caller.Error;
        Marshal.SetLastSystemError(error);
        Caller.Error = error;
        return result;
    }

    public static long ExecuteGuarded(NativeFunction function, long* values)
    {
        Caller.Error = 0;
        try
        {
            return Execute(function, values);
        }
#pragma warning disable CA1031 // An exception that leaves a native callback would end the operating system process.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            UnsupportedCalls.EndRun(function.Names.Split(' ')[0], $" with these arguments ({exception.Message})");
            return -1;
        }
    }

    public static long Execute(NativeFunction function, long* values)
    {
        var arguments = new NativeArguments(values);
        var paths = new List<nint>();
        try
        {
            if (Prepare(function.Parameters, values, paths) is var error and not 0)
            {
                return Errno.Fail(error);
            }

            bool real = false;
            long result = function.Handler(arguments, ref real);
            return real ? CallRealLibrary(function, arguments) : result;
        }
        finally
        {
            paths.ForEach(Marshal.FreeCoTaskMem);
        }
    }

    /// <summary>Rejects null pointers, and replaces paths with absolute ones, which it adds to the list. Returns an errno, or 0.</summary>
    private static int Prepare(string parameters, long* values, List<nint> paths)
    {
        const int AtWorkingFolder = -100;
        for (int i = 0; i < parameters.Length; i++)
        {
            bool isEmptyBuffer = parameters.AsSpan(i).StartsWith("pl", StringComparison.Ordinal) && values[i + 1] == 0;
            if (parameters[i] is 'p' or 's' && values[i] == 0 && !isEmptyBuffer)
            {
                return BadAddress;
            }

            if (parameters[i] != 's')
            {
                continue;
            }

            string path = Marshal.PtrToStringUTF8((nint)values[i])!;
            bool isInFolder = i > 0 && parameters[i - 1] == 'd' && (int)values[i - 1] != AtWorkingFolder && !path.StartsWith('/');
            string? folder = isInFolder ? PathOfDescriptor((int)values[i - 1]) : Environment.CurrentDirectory;
            if (folder is null || path.Length == 0)
            {
                return folder is null ? ErrorNumber.BadDescriptor : ErrorNumber.NoSuchFile;
            }

            path = Path.Combine(folder, path);
            paths.Add(Marshal.StringToCoTaskMemUTF8(Caller.Process!.Statics.Content?.Map(Path.GetFullPath(path)) ?? path));
            values[i] = paths[^1];
        }

        return 0;
    }

    private static string? PathOfDescriptor(int descriptor) => Caller.Process!.Descriptors.File(descriptor) is { } file ? $"/{file.Path}"
        : Caller.Process.Descriptors.Real.TryGetValue(descriptor, out var real) ? $"/{real.Place}" : null;

    private static long CallRealLibrary(NativeFunction function, NativeArguments a)
    {
        string name = function.Names.Split(' ')[0];
        if (function.Parameters.IndexOf('f', StringComparison.Ordinal) is var index and >= 0 && IsSimulatedDescriptor(a.Int(index)))
        {
            RefuseLibc(name, "for this kind of descriptor");
        }

        var call = (delegate* unmanaged<long, long, long, long, long, long, long>)NativeLibrary.GetExport(
            NativeLibrary.GetMainProgramHandle(), name);
        int* errno = ErrorLocation();
        *errno = 0;
        long result = call(a[0], a[1], a[2], a[3], a[4], a[5]);
        Caller.Error = *errno;

        // A result of the type int leaves the upper half of the register undefined.
        return result == uint.MaxValue && Caller.Error != 0 ? -1 : result;
    }

    /// <summary>Ends the run on a use of a simulated function that is not simulated, unless the user allows the function.</summary>
    public static void RefuseLibc(string name, string use)
    {
        if (!Caller.Process!.AllowedCalls.Select(static allowed => allowed.Split('!'))
            .Any(parts => NativeLibraries.NameOf(parts[0]) == NativeLibraries.C && (parts.Length == 1 || parts[1] == name)))
        {
            UnsupportedCalls.EndRun($"libc!{name}", $" {use}");
        }
    }

    /// <summary>Includes the standard streams, because the real ones belong to the simulator.</summary>
    public static bool IsSimulatedDescriptor(int descriptor) =>
        descriptor is >= 0 and <= ProcessDescriptors.StandardError || Caller.Process!.Descriptors.Get<object>(descriptor) is not null;

    [LibraryImport("libc", EntryPoint = "__errno_location")]
    private static partial int* ErrorLocation();
}
