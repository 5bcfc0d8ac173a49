using System.Globalization;
using System.Runtime.Loader;

namespace SimGraph.HostedPrograms;

/// <summary>Uses what differs between the machines of developers.</summary>
internal static class Surroundings
{
    /// <param name="real">The real path of the folder that contains the program's own.</param>
    public static int Describe(string real)
    {
        string home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), program = typeof(Surroundings).Assembly.Location;
        File.AppendAllText(Path.Join(real, "bin/log"), "+");
        string[] facts =
        [
            $"{Environment.UserName} {home} {Directory.GetFileSystemEntries(home).Length}",
            $"{Directory.GetFileSystemEntries(Path.GetTempPath()).Length}",
            $"{TimeZoneInfo.Local.Id} {1.5.ToString(CultureInfo.CurrentCulture)} {File.GetLastWriteTimeUtc(program).Year}",
            $"{AppContext.BaseDirectory} {Environment.CurrentDirectory} {Read("log")} {Read("../inside")} {Read("../../outside")}",
            $"{File.Exists(new AssemblyDependencyResolver(program).ResolveAssemblyToPath(typeof(Surroundings).Assembly.GetName()))}",
            $"{new System.Diagnostics.StackFrame(needFileInfo: true).GetFileName()}",
        ];

        // All bytes of a file are part of the run's hash.
        File.WriteAllLines(Path.Join(home, "facts"), [.. facts, .. Directory.GetFiles(AppContext.BaseDirectory)]);
        Console.WriteLine(string.Join(' ', facts));
        Console.WriteLine($"built in {real}/bin");
        return 0;

        static string Read(string path) => File.Exists(path = AppContext.BaseDirectory + path) ? File.ReadAllText(path) : "-";
    }

    /// <summary>The working folder has the files a to h, and the folders one, two and three with inner/file.</summary>
    public static int ChangeFiles()
    {
        Action[] changes =
        [
            static () => File.WriteAllText("a", "new"),
            static () => File.AppendAllText("b", "+"),
            static () => File.Delete("c"),
            static () => File.ReadAllText("c"),
            static () => File.Move("d", "moved"),
            static () => File.Move("e", "f"),
            static () => File.Move("e", "f", overwrite: true),
            static () => File.AppendAllText("e", "again"),
            static () => File.SetLastWriteTimeUtc("g", DateTime.UnixEpoch),
            static () => Console.WriteLine(File.GetLastWriteTimeUtc("g").Year),
            static () => File.Replace("g", "h", "backup"),
            static () => Directory.Delete("one"),
            static () => Directory.Delete("one", recursive: true),
            static () => Directory.CreateDirectory("one"),
            static () => File.WriteAllText("two/inner/added", "added"),
            static () => Directory.Move("two", "three/two"),
        ];
        foreach ((int index, Action change) in changes.Index())
        {
            try
            {
                change();
            }
            catch (IOException failure)
            {
                Console.WriteLine($"{index}: {failure.GetType().Name}");
            }
        }

        Console.WriteLine(string.Join(' ', Directory.GetFileSystemEntries(".", "*", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal).Select(static path => File.Exists(path) ? $"{path}={File.ReadAllText(path)}" : path)));
        return 0;
    }
}
