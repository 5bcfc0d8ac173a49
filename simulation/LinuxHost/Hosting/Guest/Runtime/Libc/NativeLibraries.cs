using SimGraph.Posix.Libraries;

namespace SimGraph.Hosting.Guest.Runtime.Libc;

/// <summary>Which native functions are simulated, and which may reach the real library. Any other call ends the run.</summary>
internal static class NativeLibraries
{
    public const string C = "c";

    /// <summary>Functions of the C library that stay within the process, or return values that are constant during a run.</summary>
    private static readonly HashSet<string> Harmless = new(
        ("malloc calloc realloc free aligned_alloc memalign posix_memalign malloc_trim malloc_usable_size mallopt mprotect "
            + "memchr memcmp memcpy memmem memmove memrchr memset bzero explicit_bzero qsort bsearch "
            + "strcasecmp strcat strchr strcmp strcpy strdup strlen strncasecmp strncmp strncpy strndup strnlen strrchr strstr wcslen "
            + "atoi atol strtod strtol strtoll strtoul strtoull tolower toupper snprintf abs labs llabs "
            + "htonl htons ntohl ntohs inet_ntop inet_pton __errno_location strerror strerror_r __xpg_strerror_r strsignal dlerror "
            + "getgroups getpwnam_r getgrgid_r getgrnam_r getrlimit getrlimit64 getpriority "
            + "getpagesize gnu_get_libc_version gnu_get_libc_release confstr").Split(' '),
        StringComparer.Ordinal);

    private static readonly (string Library, NativeFunction Function)[] Simulated =
    [
        .. LibcFiles.Functions.Select(static function => (C, function)),
        .. LibcNames.Functions.Select(static function => (C, function)),
        .. LibcProcess.Functions.Select(static function => (C, function)),
        .. TsavoriteProcess.Functions.Select(static function => (TsavoriteDevice.Library, function)),
    ];

    private static readonly Dictionary<(string Library, string Name), int> Numbers = Simulated
        .SelectMany(static (entry, number) => entry.Function.Names.Split(' ').Select(name => ((entry.Library, name), number)))
        .ToDictionary();

    public static bool IsHarmless(string library, string function) =>
        NameOf(library) is var name && (name == "m" || (name == C && Harmless.Contains(function)));

    /// <summary>Returns the number of a simulated function, or null.</summary>
    public static int? Find(string library, string function) =>
        Numbers.TryGetValue((NameOf(library), function), out int number) ? number : null;

    public static NativeFunction Get(int number) => Simulated[number].Function;

    /// <summary>Removes the folder, the prefix and the suffix. The C library includes several libraries that used to be separate.</summary>
    public static string NameOf(string library)
    {
        ReadOnlySpan<char> name = Path.GetFileName(library.AsSpan());
        name = name.StartsWith("lib", StringComparison.Ordinal) ? name[3..] : name;
        name = name.IndexOf(".so", StringComparison.Ordinal) is var suffix and >= 0 ? name[..suffix] : name;
        return name is C or "pthread" or "rt" or "dl" ? C : name.ToString();
    }
}
