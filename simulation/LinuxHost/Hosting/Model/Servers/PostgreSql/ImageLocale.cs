using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>The locale of the image <c>postgres</c>, which decides the order of text.</summary>
internal static partial class ImageLocale
{
    public const string Name = "en_US.utf8";

    private const string Compiler = "/usr/bin/localedef";
    private const string Source = "/usr/share/i18n/locales/en_US";
    private const int CollationMask = 1 << 3;

    public static bool IsInstalled
    {
        get
        {
            nint locale = NewLocale(CollationMask, Name, 0);
            if (locale == 0)
            {
                return false;
            }

            FreeLocale(locale);
            return true;
        }
    }

    private static bool CanCompile => File.Exists(Compiler) && File.Exists(Source);

    /// <summary>The C library of Alpine sorts by code point in every locale.</summary>
    public static bool SortsByCodePoint(HostedService service) =>
        service.Image!.Split('/')[^1].Contains("alpine", StringComparison.Ordinal);

    /// <summary>Whether the server finds <c>C.UTF-8</c> under the name of the locale that it uses.</summary>
    public static bool IsLacking(HostedService service) => !CanCompile && IsWanted(service)
        && service.Program.Environment.GetValueOrDefault("LANG", Name).StartsWith("en_US", StringComparison.Ordinal);

    /// <summary>Returns the value for <see cref="HostedService.LocaleFolder"/>.</summary>
    public static string? Compile(HostedService service, IDataFolders folders, CancellationToken cancellation) =>
        CanCompile && IsWanted(service) ? folders.Generate(service.Name, Compiler, ["-i", Source, "-f", "UTF-8"], cancellation) : null;

    private static bool IsWanted(HostedService service) => !SortsByCodePoint(service) && !IsInstalled;

    [LibraryImport("libc", EntryPoint = "newlocale", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint NewLocale(int categories, string name, nint other);

    [LibraryImport("libc", EntryPoint = "freelocale")]
    private static partial void FreeLocale(nint locale);
}
