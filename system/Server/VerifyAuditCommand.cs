using System.CommandLine;
using SimGraph.Runtime.Production;
using SimGraph.Storage.Audit;

namespace SimGraph.Server;

/// <summary>Verifies the hash chain of a stopped node's audit log.</summary>
internal sealed class VerifyAuditCommand : Command
{
    private readonly Option<string> _data = new("--data") { Description = "Folder of the node's files.", Required = true };

    public VerifyAuditCommand()
        : base("verify-audit", "Read all of a node's audit log and check its chain.")
    {
        Options.Add(_data);
        SetAction((parsed, cancellationToken) => JobProcess.RunAsync(
            async (_, token) =>
            {
                string data = parsed.GetValue(_data)!;
                string directory = new AuditOptions().Directory;
                AuditVerification? found =
                    Directory.Exists(data) ? await AuditLog.VerifyFolderAsync(new FileSystemDisk(data), directory, token) : null;
                if (found is null || (found.IsSound && !Directory.Exists(Path.Combine(data, directory))))
                {
                    throw new FormatException($"--data {data}: there is no audit log; a node writes one when it is started with --audit");
                }

                Console.WriteLine(found.IsSound
                    ? $"whole, from event {found.FirstSequence} to event {found.LastSequence}, whose hash is {found.LastHash}"
                    : throw new AuditCorruptException(found.FirstBad!));
            },
            cancellationToken));
    }
}
