using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Linux.Sockets;
using SimGraph.Hosting.Native.Processes;
using SimGraph.Runtime.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>Generates /dev, /proc, /run, /sys and the files of /etc that describe a machine. The real ones are hidden.</summary>
internal static class SystemFiles
{
    /// <summary>The permissions of a generated file.</summary>
    public const int ReadOnly = 0b100_100_100;

    private const string Descriptors = "proc/self/fd";
    private const int User = ProgramUser.Id;
    private const long MemoryKibibytes = MachineCalls.MemoryBytes >> 10;

    private static readonly string[] HiddenPrefixes = ["dev/", "proc/", "run/", "sys/", "var/run/", "var/lock/"];

    private static readonly FrozenSet<string> Hidden = FrozenSet.Create("etc/gai.conf", "etc/host.conf", "etc/ld.so.preload", "etc/shadow");

    private static readonly Dictionary<string, Func<NativeProcess, string>> Texts = new()
    {
        // PostgreSQL names its first role after the user.
        ["etc/passwd"] = static _ => $"root:x:0:0:root:/root:/bin/sh\npostgres:x:{User}:{User}::/tmp:/bin/sh\n",
        ["etc/group"] = static _ => $"root:x:0:\npostgres:x:{User}:\n",
        ["etc/hostname"] = static self => $"{self.Program.Machine.Name}\n",
        ["etc/hosts"] = static self => $"127.0.0.1\tlocalhost\n{AddressOf(self)}\t{self.Program.Machine.Name}\n",
        ["etc/nsswitch.conf"] = static _ => "passwd: files\ngroup: files\nhosts: files dns\nservices: files\nprotocols: files\n",
        ["etc/resolv.conf"] = static _ => "nameserver 127.0.0.11\noptions ndots:0\n",
        ["proc/cpuinfo"] = static _ => "processor\t: 0\nmodel name\t: Simulated processor\ncpu MHz\t\t: 1000.000\n\n",
        ["proc/loadavg"] = static _ => "0.00 0.00 0.00 1/1 1\n",
        ["proc/meminfo"] = static _ =>
            $"MemTotal: {MemoryKibibytes} kB\nMemFree: {MemoryKibibytes / 2} kB\nMemAvailable: {MemoryKibibytes / 2} kB\n"
            + "Buffers: 0 kB\nCached: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB\nHugePages_Total: 0\nHugepagesize: 2048 kB\n",
        ["proc/stat"] = static self => "cpu  0 0 0 0 0 0 0 0 0 0\ncpu0 0 0 0 0 0 0 0 0 0 0\n"
            + $"btime {(self.Program.WallTime - self.Program.Now) / TimeCalls.Second}\n",
        ["proc/uptime"] = static self => $"{self.Program.Now / TimeCalls.Second}.00 0.00\n",
        ["proc/self/cgroup"] = static _ => "0::/\n",
        ["proc/self/mountinfo"] = static _ => "1 1 0:1 / / rw - ext4 /dev/root rw\n",
        ["proc/self/mounts"] = static _ => "/dev/root / ext4 rw 0 0\n",
        ["proc/self/maps"] = MemoryMaps.DescribeStack,
        ["proc/self/stat"] = static self => $"{self.Id} ({NameOf(self)}) R{Zeros(16)} 1 0 0 16777216 4096{Zeros(28)}\n",
        ["proc/self/statm"] = static _ => "4096 4096 0 0 0 0 0\n",
        ["proc/self/status"] = static self => $"Name:\t{NameOf(self)}\nPid:\t{self.Id}\nVmSize:\t16384 kB\nVmRSS:\t16384 kB\n",
        ["proc/sys/kernel/hostname"] = static self => $"{self.Program.Machine.Name}\n",
        ["proc/sys/net/core/somaxconn"] = static _ => "4096\n",
        ["proc/sys/vm/overcommit_memory"] = static _ => "1\n",
        ["sys/devices/system/cpu/online"] = static _ => "0\n",
        ["sys/devices/system/cpu/possible"] = static _ => "0\n",
        ["sys/kernel/mm/transparent_hugepage/enabled"] = static _ => "always madvise [never]\n",
    };

    private static readonly Dictionary<string, Func<NativeProcess, string>> Links = new()
    {
        ["dev/fd"] = static _ => $"/{Descriptors}",
        ["dev/stdin"] = static _ => $"/{Descriptors}/0",
        ["dev/stdout"] = static _ => $"/{Descriptors}/1",
        ["dev/stderr"] = static _ => $"/{Descriptors}/2",
        ["etc/mtab"] = static _ => "/proc/self/mounts",
        ["proc/mounts"] = static _ => "self/mounts",
        ["proc/self/cwd"] = static self => self.WorkingFolder,
        ["proc/self/exe"] = static self => self.Executable,
        ["proc/thread-self"] = static _ => "self",
        ["var/lock"] = static _ => "/run/lock",
        ["var/run"] = static _ => "/run",
    };

    private static readonly string[] Places =
    [
        .. Texts.Keys, .. Links.Keys, .. DeviceFile.Places, $"{Descriptors}/", $"{MemoryFiles.Folder}/", "run/lock/", "run/postgresql/",
    ];

    /// <summary>Whether the real file system is hidden at this place.</summary>
    public static bool Covers(string place) =>
        IsKernels(place) || place == "run" || Hidden.Contains(place) || Texts.ContainsKey(place) || Links.ContainsKey(place)
        || Array.Exists(HiddenPrefixes, prefix => place.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>Whether a container engine replaces what an image has at this place.</summary>
    public static bool CoversImage(string place) =>
        IsKernels(place) || place is "etc/hostname" or "etc/hosts" or "etc/resolv.conf" or "etc/mtab";

    /// <summary>Whether the place is in a file system of the kernel, where programs create nothing.</summary>
    public static bool IsKernels(string place) =>
        place.AsSpan(0, place.IndexOf('/', StringComparison.Ordinal) is var end and >= 0 ? end : place.Length) is "dev" or "proc" or "sys";

    public static LowerNode? Find(NativeProcess? self, string place)
    {
        NodeStatus folder = FileOverlay.StatusOf(node: null, place);
        if (self is null)
        {
            return null;
        }

        if (Texts.TryGetValue(place, out Func<NativeProcess, string>? text))
        {
            long length = IsKernels(place) ? 0 : Encoding.UTF8.GetByteCount(text(self));
            NodeStatus status = folder with { Mode = NodeStatus.Regular | ReadOnly, Length = length };
            return new LowerNode(status, Open: () => new TextFile(place, status, Encoding.UTF8.GetBytes(text(self))));
        }

        return Links.TryGetValue(place, out Func<NativeProcess, string>? link) ? LinkTo(link(self), folder)
            : place == $"proc/{self.Id}" ? LinkTo("self", folder)
            : DeviceFile.Places.Contains(place) ? new LowerNode(DeviceFile.StatusOf(place), Open: () => new DeviceFile(place, self.Program))
            : DiskPath.DirectoryOf(place) == Descriptors ? FindDescriptor(self, DiskPath.NameOf(place), folder)
            : Array.Exists(Places, known => known.StartsWith($"{place}/", StringComparison.Ordinal)) ? new LowerNode(folder)
            : null;
    }

    public static IEnumerable<string> Names(NativeProcess? self, string place)
    {
        string prefix = place.Length == 0 ? place : $"{place}/";
        return place == Descriptors ? self!.Descriptors.Numbers().Select(static number => number.ToString(CultureInfo.InvariantCulture))
            : Places.Where(known => known.Length > prefix.Length && known.StartsWith(prefix, StringComparison.Ordinal))
                .Select(known => known[prefix.Length..].Split('/')[0]);
    }

    // A file with a name is opened again. Anything else is shared with the new descriptor.
    private static LowerNode? FindDescriptor(NativeProcess self, string name, NodeStatus link)
    {
        if (!int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out int number)
            || self.Descriptors.Get<OpenFile>(number) is not { } file)
        {
            return null;
        }

        string? place = file switch
        {
            HostedFile open => MachineFiles.CurrentPathOf(self.Program.Machine, open),
            PlainFile plain and not MemoryFile => plain.Place,
            _ => null,
        };
        return place is not null ? LinkTo(MachineFiles.Decode($"/{place}"), link)
            : new LowerNode(NativeFiles.Of(self.Program).StatusOf(file), Open: () =>
            {
                file.References++;
                return file;
            });
    }

    private static LowerNode LinkTo(string target, NodeStatus status) =>
        new(status with { Mode = NodeStatus.Link | NodeStatus.AllPermissions, Length = Encoding.UTF8.GetByteCount(target) }, target);

    private static string NameOf(NativeProcess self) => Path.GetFileName(self.Executable);

    private static string Zeros(int count) => string.Concat(Enumerable.Repeat(" 0", count));

    private static string AddressOf(NativeProcess self) => MachineAddresses.Of(self.Program.Machine) is var address
        ? $"{address >> 24}.{(byte)(address >> 16)}.{(byte)(address >> 8)}.{(byte)address}" : string.Empty;
}
