using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Recognizes the first half of <c>total += size</c> and of <c>if (!seen.Contains(key)) seen.Add(key)</c>.</summary>
internal static class Updates
{
    private const int Distance = 24;

    /// <summary>Whether a store to the same field, or a call of the same class, soon follows a load or a call with a result.</summary>
    public static bool BeginAt(Instruction access)
    {
        Instruction? next = access.Next;
        for (int count = 0; count < Distance && next is not null; count++, next = next.Next)
        {
            bool endsUpdate = (access.Operand, next.Operand) switch
            {
                (FieldReference read, FieldReference written) => next.OpCode.Code == Code.Stfld && written.Name == read.Name,
                (MethodReference asked, MethodReference called) =>
                    asked.ReturnType.MetadataType != MetadataType.Void && called.DeclaringType.Name == asked.DeclaringType.Name,
                _ => false,
            };
            if (endsUpdate)
            {
                return access.OpCode.Code != Code.Stfld;
            }
        }

        return false;
    }
}
