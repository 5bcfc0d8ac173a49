using System.ComponentModel;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace SimGraph.Hosting.Guest.Runtime.Sqlite;

/// <summary>
/// A private copy of a native library, with replaced imports. It is never unloaded, because the runtime binds each P/Invoke only once.
/// </summary>
internal sealed unsafe partial class LibraryCopy
{
    private const int ReadAndWrite = 3, ReadAndExecute = 5;

    private readonly nint _handle;
    private readonly SortedList<string, nint> _exports = new(StringComparer.Ordinal);
    private readonly List<(nint Address, byte[] Bytes)> _globals = [];

    /// <param name="original">The file of the library.</param>
    /// <param name="replacementOf">Returns the function that replaces an import, or 0 to keep it.</param>
    /// <param name="wrapperOf">Returns the function that programs get in place of an export, or 0.</param>
    public LibraryCopy(string original, Func<string, nint> replacementOf, Func<string, nint> wrapperOf)
    {
        const int CloseOnExecute = 1;
        byte[] code = File.ReadAllBytes(original);

        // The descriptor stays open: the dynamic linker would take a later file with the same path for this library.
        int descriptor = Checked(CreateMemoryFile("library", CloseOnExecute));
        using var file = new SafeFileHandle(descriptor, ownsHandle: false);
        RandomAccess.Write(file, code, fileOffset: 0);
        Path = $"/proc/self/fd/{descriptor}";
        _handle = NativeLibrary.Load(Path);

        var image = new ElfImage(code);
        (nint Address, int Length)[] segments = [.. image.WritableSegments().Select(one => (AddressOf(one.Address), one.Length))];
        foreach ((nint address, int length) in segments)
        {
            Allow(ReadAndWrite, address, length);
        }

        WrapExports(image, wrapperOf);
        foreach ((string name, long address, bool isImport) in image.References())
        {
            // The library's calls of its own functions bypass the wrappers.
            nint function = isImport ? replacementOf(name) : wrapperOf(name) == 0 ? 0 : Find(name);
            if (function != 0)
            {
                *(nint*)AddressOf(address) = function;
            }
        }

        _globals.AddRange(segments.Select(static one => (one.Address, new Span<byte>((void*)one.Address, one.Length).ToArray())));
    }

    /// <summary>Loading this path returns the copy.</summary>
    public string Path { get; }

    /// <summary>Returns the file of a loaded library if it defines the function itself, and not through a dependency.</summary>
    public static string? FileThatDefines(nint library, string function)
    {
        // A Dl_info begins with the file name and the base address.
        nint* found = stackalloc nint[4];
        return NativeLibrary.TryGetExport(library, function, out nint address) && Describe(address, found) != 0
            && found[1] == BaseOf(library) ? Marshal.PtrToStringUTF8(found[0]) : null;
    }

    /// <summary>Returns the address of an export without its wrapper, or 0.</summary>
    public nint Find(string name) => _exports.GetValueOrDefault(name);

    /// <summary>Restores the initial values of all global variables.</summary>
    public void Reset() => _globals.ForEach(static one => Marshal.Copy(one.Bytes, 0, one.Address, one.Bytes.Length));

    // A handle points to a link_map, which begins with the base address.
    private static nint BaseOf(nint library) => *(nint*)library;

    private static int Checked(int result) => result >= 0 ? result : throw new Win32Exception(Marshal.GetLastPInvokeError());

    private static void Allow(int access, nint address, int length)
    {
        nint page = address - (address % Environment.SystemPageSize);
        _ = Checked(Protect(page, address - page + length, access));
    }

    private void WrapExports(ElfImage image, Func<string, nint> wrapperOf)
    {
        foreach ((string name, long address) in image.Exports())
        {
            nint place = AddressOf(address);
            _exports[name] = AddressOf(*(nint*)place);
            if (wrapperOf(name) is not 0 and var wrapper)
            {
                // The symbols may share a page with code.
                Allow(ReadAndWrite, place, sizeof(nint));
                *(nint*)place = wrapper - BaseOf(_handle);
                Allow(ReadAndExecute, place, sizeof(nint));
            }
        }
    }

    private nint AddressOf(long relative) => BaseOf(_handle) + (nint)relative;

    [LibraryImport("libc", EntryPoint = "memfd_create", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial int CreateMemoryFile(string name, int flags);

    [LibraryImport("libc", EntryPoint = "mprotect", SetLastError = true)]
    private static partial int Protect(nint address, nint length, int protection);

    [LibraryImport("libdl.so.2", EntryPoint = "dladdr")]
    private static partial int Describe(nint address, nint* information);
}
