using System.ComponentModel;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace SimGraph.Hosting.Guest.Sqlite;

/// <summary>
/// A private copy of a native library, with replaced imports. It is never unloaded, because the runtime binds each P/Invoke only once.
/// </summary>
internal sealed unsafe partial class LibraryCopy
{
    private readonly nint _handle;
    private readonly List<(nint Address, byte[] Bytes)> _globals = [];

    /// <param name="original">The file of the library.</param>
    /// <param name="replacementOf">Returns the function that replaces an import, or 0 to keep it.</param>
    public LibraryCopy(string original, Func<string, nint> replacementOf)
    {
        const int CloseOnExecute = 1, ReadAndWrite = 3;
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
            nint page = address - (address % Environment.SystemPageSize);
            _ = Checked(Protect(page, address - page + length, ReadAndWrite));
        }

        foreach ((string name, long address) in image.Imports())
        {
            if (replacementOf(name) is not 0 and var function)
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

    /// <summary>Restores the initial values of all global variables.</summary>
    public void Reset() => _globals.ForEach(static one => Marshal.Copy(one.Bytes, 0, one.Address, one.Bytes.Length));

    // A handle points to a link_map, which begins with the base address.
    private static nint BaseOf(nint library) => *(nint*)library;

    private static int Checked(int result) => result >= 0 ? result : throw new Win32Exception(Marshal.GetLastPInvokeError());

    private nint AddressOf(long relative) => BaseOf(_handle) + (nint)relative;

    [LibraryImport("libc", EntryPoint = "memfd_create", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial int CreateMemoryFile(string name, int flags);

    [LibraryImport("libc", EntryPoint = "mprotect", SetLastError = true)]
    private static partial int Protect(nint address, nint length, int protection);

    [LibraryImport("libdl.so.2", EntryPoint = "dladdr")]
    private static partial int Describe(nint address, nint* information);
}
