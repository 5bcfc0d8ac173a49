using System.Security.Claims;
using Microsoft.EntityFrameworkCore;

namespace Bakery;

public sealed record Choice(int ProductId);

public sealed record Payment(int OrderId, string Signature);

public static class Counter
{
    public static async Task<IResult> AddProductAsync(Product product, BakeryDb db)
    {
        db.Products.Add(product);
        await db.SaveChangesAsync();
        return Results.Ok(product);
    }

    public static async Task<IResult> AddToCartAsync(Choice choice, ClaimsPrincipal user, BakeryDb db)
    {
        int customer = Accounts.IdOf(user);
        if (await db.Products.FindAsync(choice.ProductId) is null)
        {
            return Results.NotFound();
        }

        if (await db.CartItems.AnyAsync(item => item.CustomerId == customer && item.ProductId == choice.ProductId))
        {
            return Results.Conflict("the cart has that product already");
        }

        db.CartItems.Add(new CartItem { CustomerId = customer, ProductId = choice.ProductId });
        await db.SaveChangesAsync();
        return Results.NoContent();
    }

    public static async Task<IResult> OrderAsync(ClaimsPrincipal user, BakeryDb db)
    {
        var order = new Order { CustomerId = Accounts.IdOf(user) };
        List<CartItem> cart =
            await db.CartItems.Include(item => item.Product).Where(item => item.CustomerId == order.CustomerId).ToListAsync();
        if (cart is [] || cart.Exists(item => item.Product.Stock == 0))
        {
            return Results.Conflict("the cart is empty, or a product is sold out");
        }

        cart.ForEach(item => item.Product.Stock--);
        db.CartItems.RemoveRange(cart);
        db.Orders.Add(order);
        await db.SaveChangesAsync();
        return Results.Ok(order);
    }

    public static async Task<IResult> ConfirmPaymentAsync(Payment payment, BakeryDb db, IConfiguration settings)
    {
        if (await db.Orders.FindAsync(payment.OrderId) is not { } order)
        {
            return Results.NotFound();
        }

        if (payment.Signature != settings["Payments:Signature"])
        {
            return Results.BadRequest("signature is invalid");
        }

        order.IsPaid = true;
        await db.SaveChangesAsync();
        return Results.NoContent();
    }

    public static async Task<IResult> ReceiptAsync(int id, BakeryDb db) => await db.Orders.FindAsync(id) switch
    {
        null => Results.NotFound(),
        { IsPaid: false } => Results.Conflict("the order is not paid"),
        var order => Results.Ok(order),
    };
}
