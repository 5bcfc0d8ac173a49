using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>Hides the methods, fields and types that rewriting adds from a program's reflection.</summary>
internal static class AddedMembers
{
    /// <summary>Returns an array of the same type. A given array of members belongs to a cache of the runtime.</summary>
    public static object Hide(object list)
    {
        var members = (MemberInfo[])list;
        if (list is Type[] types && Caller.Process is not null)
        {
            TypeOrder.Restore(types);
        }

        if (Caller.Process is null || !Array.Exists(members, IsAdded))
        {
            return list;
        }

        MemberInfo[] original = Array.FindAll(members, static member => !IsAdded(member));
        var visible = Array.CreateInstanceFromArrayType(list.GetType(), original.Length);
        original.CopyTo(visible, 0);
        return visible;
    }

    // An added instance field stays visible, because code that clones an object must copy it.
    private static bool IsAdded(MemberInfo member) =>
        member is MethodInfo { IsStatic: true } or FieldInfo { IsStatic: true } or Type { IsNotPublic: true }
        && (member.Name.StartsWith(StaticsRewriter.Prefix, StringComparison.Ordinal)
            || member.Name.EndsWith(SystemCallStubs.RealSuffix, StringComparison.Ordinal));
}
