using System.Globalization;
using System.Text;
using SimGraph.Hosting.Native.Files;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>The account with which a process of an image starts.</summary>
internal sealed record ImageUser(Credentials Credentials, string Home)
{
    // The fields of /etc/passwd and /etc/group.
    private const int Name = 0, Id = 2, PrimaryGroup = 3, Members = 3, HomeFolder = 5;

    /// <summary>Looks up <c>USER</c> or <c>USER:GROUP</c> as Docker does. Returns null if a name is unknown.</summary>
    public static ImageUser? Find(NativeProcess process, string text)
    {
        string[] parts = $"{text}:".Split(':');
        (string user, string group) = (parts[0] is [] ? "0" : parts[0], parts[1]);
        string[][] groups = ReadTable(process, "/etc/group", Members);
        string[]? account = RowOf(ReadTable(process, "/etc/passwd", HomeFolder), user);
        string groupText = group is [] ? account?[PrimaryGroup] ?? "0" : RowOf(groups, group)?[Id] ?? group;
        if (NumberOf(account?[Id] ?? user) is not { } userId || NumberOf(groupText) is not { } groupId)
        {
            return null;
        }

        IEnumerable<int> others = groups.Where(row => group is [] && account is not null && row[Members].Split(',').Contains(account[Name]))
            .Select(static row => NumberOf(row[Id])).OfType<int>();
        Credentials credentials = Credentials.Of(userId, groupId) with { OtherGroups = [.. others.Union([groupId]).Order()] };
        return new(credentials, account?[HomeFolder] ?? "/");
    }

    private static string[]? RowOf(string[][] table, string key) => Array.Find(table, row => row[Name] == key || row[Id] == key);

    private static int? NumberOf(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int id) ? id : null;

    private static string[][] ReadTable(NativeProcess process, string path, int lastField)
    {
        const int BytesMax = 1 << 20;
        var files = NativeFiles.Of(process.Program);
        Target target = NativeFiles.Resolve(process, path, followsLast: true);
        if (target.Error != 0 || files.StatusOf(target) is not { Type: NodeStatus.Regular } status)
        {
            return [];
        }

        byte[] bytes = new byte[Math.Min(status.Length, BytesMax)];
        _ = (files.NodeOf(target) as DiskInode)?.Visible.Read(0, bytes) ?? files.Lower.OpenReal(target.Place)?.Read(0, bytes);
        return [.. Encoding.UTF8.GetString(bytes).Split('\n').Select(static line => line.Split(':')).Where(row => row.Length > lastField)];
    }
}
