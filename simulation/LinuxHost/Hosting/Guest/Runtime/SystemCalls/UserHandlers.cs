using System.Text;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Describes the <see cref="ProgramUser"/>.</summary>
internal static unsafe class UserHandlers
{
    /// <summary>A <c>struct passwd</c>.</summary>
    public struct Account
    {
        public byte* Name;
        public byte* Password;
        public uint UserId;
        public uint GroupId;
        public byte* UserInfo;
        public byte* HomeDirectory;
        public byte* Shell;
    }

    public static uint GetEUid(ref bool real)
    {
        real = Caller.Process is null;
        return ProgramUser.Id;
    }

    public static uint GetEGid(ref bool real) => GetEUid(ref real);

    /// <summary>Returns an errno, or 0.</summary>
    public static int GetPwUidR(uint user, Account* account, byte* buffer, int length, ref bool real)
    {
        real = Caller.Process is null || user != ProgramUser.Id;
        if (real || !Encoding.UTF8.TryGetBytes($"{ProgramUser.Name}\0{ProgramUser.Home}\0", new Span<byte>(buffer, length), out _))
        {
            return ErrorNumber.OutOfRange;
        }

        *account = new Account { Name = buffer, UserId = user, GroupId = user, HomeDirectory = buffer + ProgramUser.Name.Length + 1 };
        account->Password = account->UserInfo = account->Shell = buffer + ProgramUser.Name.Length;
        return 0;
    }
}
