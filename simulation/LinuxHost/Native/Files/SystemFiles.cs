// Without an image, a native program runs as the unprivileged user postgres, who owns all files. It sees generated files in /etc, /dev and
// /proc.

using System.Collections.Frozen;
using System.Runtime.Intrinsics.X86;
using System.Text;
using SimGraph.Hosting.Native.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Files;

/// <summary>Generates /dev, /proc, /run, /sys and the files of /etc that describe a machine. The real ones are hidden.</summary>
internal static class SystemFiles
{
    /// <summary>The permissions of a generated file.</summary>
    public const int ReadOnly = 0b100_100_100;

    private const string Descriptors = "proc/self/fd";
    private const int User = ProgramUser.Id;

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
        ["proc/cpuinfo"] = static _ =>
            $"processor\t: 0\nmodel name\t: Simulated processor\ncpu MHz\t\t: 1000.000\nflags\t\t: {ProcessorFlags()}\n\n",
        ["proc/loadavg"] = static _ => KernelTexts.Load,
        ["proc/meminfo"] = static _ => KernelTexts.Memory,
        ["proc/stat"] = static self =>
            KernelTexts.Statistics(processors: 1, (self.Program.WallTime - self.Program.Now) / TimeCalls.Second),
        ["proc/uptime"] = static self => KernelTexts.Uptime(self.Program.Now / TimeCalls.Second),
        ["proc/net/tcp"] = static self => SocketTables.Describe<TcpSocket>(self.Program, isV6: false),
        ["proc/net/tcp6"] = static self => SocketTables.Describe<TcpSocket>(self.Program, isV6: true),
        ["proc/net/udp"] = static self => SocketTables.Describe<UdpSocket>(self.Program, isV6: false),
        ["proc/net/udp6"] = static self => SocketTables.Describe<UdpSocket>(self.Program, isV6: true),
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
        ["proc/self"] = static self => $"{self.Id}",
        ["proc/thread-self"] = static _ => "self",
        ["var/lock"] = static _ => "/run/lock",
        ["var/run"] = static _ => "/run",

        // Scripts write to the output of a container through its first process.
        ["proc/1"] = static self => $"{self.Program.Processes.FirstOrDefault(self).Id}",
    };

    private static readonly string[] Places =
    [
        .. Texts.Keys, .. Links.Keys.Except(["proc/1"]), .. MemoryDevices.Places, $"{MemoryFiles.Folder}/", "run/lock/",
        "run/postgresql/",
    ];

    // An idle Redis opens a file of /proc ten times in each second.
    private static readonly FrozenSet<string> Folders = Places.SelectMany(ParentsOf).ToFrozenSet();

    /// <summary>Whether the real file system is hidden at this place.</summary>
    public static bool Covers(string place) =>
        IsKernels(place) || place == "run" || Hidden.Contains(place) || Texts.ContainsKey(place) || Links.ContainsKey(place)
        || Array.Exists(HiddenPrefixes, prefix => place.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>Whether a container engine replaces what an image has at this place.</summary>
    public static bool CoversImage(string place) =>
        IsKernels(place) || place is "etc/hostname" or "etc/hosts" or "etc/resolv.conf" or "etc/mtab";

    /// <summary>Whether the place is in a file system of the kernel, where programs create nothing.</summary>
    public static bool IsKernels(string place) => KernelTexts.IsOfKernel(place);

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
            return SystemTextFile.NodeOf(place, folder, length, () => text(self));
        }

        if (Links.TryGetValue(place, out Func<NativeProcess, string>? link))
        {
            return LowerNode.LinkTo(link(self), folder);
        }

        if (MemoryDevices.Places.Contains(place))
        {
            return new LowerNode(MemoryDevices.StatusOf(place), Open: () => new DeviceFile(place, self.Program));
        }

        return Folders.Contains(place) ? new LowerNode(folder) : ProcessFiles.Find(self.Program, place);
    }

    public static IEnumerable<string> Names(NativeProgram program, string place)
    {
        string prefix = place.Length == 0 ? place : $"{place}/";
        return Places.Where(known => known.Length > prefix.Length && known.StartsWith(prefix, StringComparison.Ordinal))
            .Select(known => known[prefix.Length..].Split('/')[0]).Concat(ProcessFiles.Names(program, place));
    }

    private static IEnumerable<string> ParentsOf(string place) =>
        Enumerable.Range(0, place.Length).Where(end => place[end] == '/').Select(end => place[..end]);

    // Only the flags that scripts require and that nearly all processors have, so that runs agree between machines.
    private static string ProcessorFlags()
    {
        const string SecondLevel = "fpu cx8 cmov mmx fxsr sse sse2 syscall lm pni ssse3 cx16 sse4_1 sse4_2 popcnt lahf_lm";
        return SecondLevel + (Avx.IsSupported ? " xsave avx" : null) + (Avx2.IsSupported ? " fma movbe f16c abm bmi1 avx2 bmi2" : null);
    }

    private static string AddressOf(NativeProcess self) => MachineAddresses.Of(self.Program.Machine) is var address
        ? $"{address >> 24}.{(byte)(address >> 16)}.{(byte)(address >> 8)}.{(byte)address}" : string.Empty;
}
