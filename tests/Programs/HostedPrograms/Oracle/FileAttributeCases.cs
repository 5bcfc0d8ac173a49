using System.Runtime.Versioning;
using static SimGraph.HostedPrograms.Oracle.Outcome;

namespace SimGraph.HostedPrograms.Oracle;

[UnsupportedOSPlatform("windows")]
internal static class FileAttributeCases
{
    private const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private static readonly DateTime Past = new(2001, 2, 3, 4, 5, 6, DateTimeKind.Utc);

    public static void Modes(string folder)
    {
        string path = $"{folder}/file";
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, UnixCreateMode = Private };
        using (var file = new FileStream(path, options))
        {
            Print("created", () => File.GetUnixFileMode(path));
            File.SetUnixFileMode(file.SafeFileHandle, Private | UnixFileMode.OtherWrite);
            Print("by handle", () => File.GetUnixFileMode(file.SafeFileHandle));
        }

        File.SetUnixFileMode(path, Private | UnixFileMode.UserExecute);
        File.Copy(path, $"{folder}/copy");
        Print("copied", () => File.GetUnixFileMode($"{folder}/copy"));
        Print("folder", () => Directory.CreateDirectory($"{folder}/inner", Private | UnixFileMode.UserExecute).UnixFileMode);
        Print("missing", () => File.SetUnixFileMode($"{folder}/no", Private));
    }

    public static void Attributes(string folder)
    {
        File.WriteAllText($"{folder}/file", "a");
        File.WriteAllText($"{folder}/.file", "a");
        Print("initial", () => (File.GetAttributes($"{folder}/file"), File.GetAttributes($"{folder}/.file"), File.GetAttributes(folder)));
        File.SetAttributes($"{folder}/file", FileAttributes.ReadOnly);
        Print("read-only", () => new FileInfo($"{folder}/file").IsReadOnly);
        Print("delete", () => File.Delete($"{folder}/file"));
        Print("missing", () => File.GetAttributes($"{folder}/file"));
    }

    public static void TimesOfFiles(string folder)
    {
        string path = $"{folder}/file";
        File.WriteAllText(path, "a");
        Print("new", () => (IsRecent(File.GetCreationTimeUtc(path)), IsRecent(File.GetLastAccessTimeUtc(path))));
        File.SetLastWriteTimeUtc(path, Past);
        File.SetLastAccessTimeUtc(path, Past.AddDays(1));
        Print("set", () => (File.GetLastWriteTimeUtc(path).Day, File.GetLastAccessTimeUtc(path).Day, File.GetCreationTimeUtc(path).Year));
        File.Move(path, $"{folder}/moved");
        File.Copy($"{folder}/moved", path);
        Print("moved and copied", () => File.GetLastWriteTimeUtc(path) == Past);
        File.AppendAllText(path, "b");
        Print("appended", () => IsRecent(File.GetLastWriteTimeUtc(path)));
        Print("missing", () => File.GetLastWriteTimeUtc($"{folder}/no").Year);
    }

    public static void TimesOfFolders(string folder)
    {
        Print("new", () => IsRecent(Directory.GetLastWriteTimeUtc(folder)));
        Directory.SetLastWriteTimeUtc(folder, Past);
        Print("set", () => Directory.GetLastWriteTimeUtc(folder) == Past);
        File.WriteAllText($"{folder}/file", "a");
        Print("new entry", () => IsRecent(Directory.GetLastWriteTimeUtc(folder)));
        Directory.SetLastWriteTimeUtc(folder, Past);
        File.AppendAllText($"{folder}/file", "b");
        Print("changed entry", () => Directory.GetLastWriteTimeUtc(folder) == Past);
    }

    private static bool IsRecent(DateTime time) => (DateTime.UtcNow - time).Duration() < TimeSpan.FromDays(1);
}
