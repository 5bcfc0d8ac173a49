// Former names are translated here, because aliases within the enum would make the printed name of a fault ambiguous. A seed derives its
// choices from the names of draws and tasks, so those names stay when a fault is renamed (FaultList.KeyOf).

using System.Text.Json;
using System.Text.Json.Serialization;

namespace SimGraph.Simulation.Faults;

/// <summary>Reads and writes the names of faults. It also accepts the former names that recordings contain.</summary>
internal sealed class FaultNames : JsonConverter<MachineFaultKind>
{
    public static MachineFaultKind Parse(string name) => name switch
    {
        "GracefulRestart" or "Restart" => MachineFaultKind.Stop,
        "Isolate" => MachineFaultKind.CutOff,
        "NamesFail" => MachineFaultKind.DnsFailure,
        "NamesHang" => MachineFaultKind.DnsStall,
        "SecondStart" => MachineFaultKind.StartTwice,
        _ => Enum.IsDefined(typeof(MachineFaultKind), name) ? Enum.Parse<MachineFaultKind>(name)
            : throw new NotSupportedException($"there is no fault named '{name}'"),
    };

    public override MachineFaultKind Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Parse(reader.GetString() ?? "null");

    public override void Write(Utf8JsonWriter writer, MachineFaultKind value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());
}
